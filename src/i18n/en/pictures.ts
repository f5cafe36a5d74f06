import type { Translations } from '../catalogue.ts'
import type { pictureTexts as pt } from '../pt/pictures.ts'

export const pictureTexts: Translations<typeof pt> = {
  'pictures.title': 'Pictures of “{type}”',
  'pictures.link': 'Pictures',
  'pictures.add': 'Add a picture',
  'pictures.alt': 'Picture {n} of “{type}”',
  'pictures.remove': 'Delete picture {n}',
  'pictures.none': 'No pictures yet. Show which one it is: this yoghurt, not that one.',
  'pictures.back': 'Back to the item',
  'pictures.off': 'Pictures are switched off on this site. The list works without them.',
  'pictures.away':
    'Pictures are not available right now: the folder that they are saved in does not answer. The list works without them; try again in a moment.',
  'pictures.full': 'There is no room for more pictures. Nothing was saved.',
  'picture.label': 'Picture',
  'picture.hint':
    'Taken now or chosen, up to {max} MB. It is saved smaller, without the place and time it was taken at.',
  'picture.send': 'Add',
  'picture.again': 'The browser did not save the picture: choose it again.',
  'picture.none': 'Choose a picture, or take one.',
  'picture.tooLarge': 'The picture is larger than {max} MB. Choose a smaller one.',
  'picture.kind': 'This is not a picture that can be saved. Use JPEG, PNG or WebP.',
  'picture.heic':
    'This picture is HEIC, which cannot be read here. Send it as JPEG (on an iPhone: Camera, Formats, Most Compatible).',
  'picture.broken': 'The picture is damaged, or did not arrive whole. Send it again, or choose another.',
  'picture.pixels': 'The picture has more than 50 million pixels. Choose a smaller one.',
  'picture.tooMany': 'This item has reached its limit of {max} pictures. Delete one to add another.',
  'picture.accountFull':
    'You can have up to {max} pictures, and there is no room for more. Those you deleted, or added to other people’s lists, count for a month.',
  'picture.ownerFull':
    'The account that would get these pictures has no room for them: the limit is {max}. Nothing was done.',
  'picture.busy': 'Many pictures are arriving at once. Wait a few seconds and send it again.',
  'picture.reused': 'This form had already been sent with another picture. Send again to add this one, too.',
  'picture.js.shrinking': 'Preparing the picture…',
  'picture.js.sending': 'Sending…',
  'picture.js.kept': 'No connection. The picture is saved here and sent as soon as possible.',
  'picture.js.gaveUp': 'Still no answer. The picture is here and is not added twice: try again.',
  'flash.pictureAdded': 'Picture added.',
  'flash.pictureThere': 'That picture was already there.',
  'flash.pictureRemoved': 'Picture deleted.',
  'flash.pictureGone': 'That picture was no longer on the item.',
  'picturesAway.title': 'Pictures are not available',
  'picturesAway.text':
    'The folder that they are saved in does not answer. The list works without them; try again in a moment.'
}
