// The limits on what users can store in lists and upload to them. docs/limits.md states them for users.

/** The maximum number of lists that an account may own, including archived ones. */
export const MAX_OWNED_LISTS = 200
/**
 * The maximum number of an account's lists, including deleted ones that can still be restored. Deleting is always
 * allowed, so this limits only new lists.
 */
export const MAX_LISTS_WITH_DELETED = 1000
/** The maximum number of other users' lists that an account may be a member of. */
export const MAX_JOINED_LISTS = 200

/** The maximum number of characters in a list's name. */
export const MAX_LIST_NAME_LENGTH = 80
/** The maximum number of items on a list. A longer list in an adopted database can still be read and shortened. */
export const MAX_ITEMS_PER_LIST = 10_000
/** The number of items up to which an undo may fill a list, so that a mistake on a full list can still be undone. */
export const MAX_ITEMS_AFTER_UNDO = 2 * MAX_ITEMS_PER_LIST
/** The maximum number of characters in an item's note. */
export const MAX_NOTE_LENGTH = 500
/** The maximum number of a row's further amounts, which bounds the work of a merge. */
export const MAX_FURTHER_AMOUNTS = 10
/** The maximum number of characters in a note with the lines that show its row's amounts. It is the column's width. */
export const MAX_RENDERED_NOTE_LENGTH = 800
/** The maximum number of a row's needs: one for each kept recipe, and some more. A further dish starts another row. */
export const MAX_NEEDS_PER_ROW = 250

/** The maximum number of aisle corrections that a list remembers, and of price bases. The oldest is deleted first. */
export const MAX_PRODUCT_CHOICES_PER_LIST = 2000
/** The maximum number of removed items whose price a list remembers. Beyond it, the oldest are deleted. */
export const MAX_LAST_PRICES_PER_LIST = 2000

/** The maximum number of aisles that a list may add to the built-in ones. */
export const MAX_OWN_AISLES = 50
export const MAX_AISLE_NAME_LENGTH = 60
/** The maximum number of shops for which a list can store an order of aisles. */
export const MAX_SHOPS_WITH_AISLE_ORDER = 50

export const MAX_RECIPES_PER_LIST = 200
/** A recipe has at most as many ingredients as the add field has lines, and none is longer than such a line. */
export const MAX_INGREDIENTS = 200
export const MAX_INGREDIENT_LENGTH = 600
/** The size limit of a kept recipe's ingredients, which the sheet of tiles carries. See `measureIngredients`. */
export const MAX_KEPT_RECIPE_BYTES = 16_000
/** The same limit for a recipe in a preview, whose items must fit into one request. */
export const MAX_PREVIEWED_RECIPE_BYTES = 32_000
/** The characters of a recipe's method. */
export const MAX_METHOD_LENGTH = 8000
export const MAX_RECIPE_LINK_LENGTH = 2000
export const MAX_SERVINGS = 999

/** The maximum length of the resource name and of the UID that a task app gives to an item. */
export const MAX_TODO_ID_LENGTH = 255
/**
 * The size limit of one account's `TodoExtras` for an item, which fits MariaDB's `text`. Thunderbird sends a time zone
 * with its whole history, which takes up to 60 KiB.
 */
export const MAX_TODO_EXTRAS_BYTES = 63 * 1024
/** The size limit of a to-do as iCalendar. An app must be able to send back one with the largest extras and note. */
export const MAX_TODO_BYTES = 80 * 1024

/** The maximum number of members of a list, not counting its owner. */
export const MAX_MEMBERS_PER_LIST = 50
/** The maximum number of valid links per list, including guest links. */
export const MAX_VALID_LINKS_PER_LIST = 20

/** The maximum number of shops for which an account can store an order. */
export const MAX_SHOPS_WITH_SORT_ORDER = 200

export const MAX_PICTURES_PER_ITEM = 3
/** The maximum number of an account's pictures, including those removed within the last month. */
export const MAX_PICTURES_PER_ACCOUNT = 500
/** The maximum size of an uploaded picture, before it is scaled down. */
export const MAX_UPLOAD_MB = 32

/** The size limit of an import in megabytes, applied to the bytes of a file and the characters of a text. */
export const MAX_IMPORT_MB = 5
export const MAX_IMPORT_BYTES = MAX_IMPORT_MB * 1024 * 1024
/**
 * The size limit for importing one of our own exports. A full list takes up to 35 MB, if every character of its names,
 * shops and notes has four bytes, or is a line break in Markdown.
 */
export const MAX_IMPORTED_EXPORT_MB = 40
export const MAX_IMPORTED_EXPORT_BYTES = MAX_IMPORTED_EXPORT_MB * 1024 * 1024
/** The maximum number of lines in an imported file, including notes and empty rows. Our own exports may have more. */
export const MAX_IMPORT_LINES = 100_000
