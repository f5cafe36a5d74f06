import type { MessageCatalogue } from '../catalogue.ts'
import { accountDataTexts } from './account-data.ts'
import { accountTexts } from './accounts.ts'
import { aisleLayoutTexts } from './aisle-layout.ts'
import { aisleTexts } from './aisles.ts'
import { apiTexts } from './api-docs.ts'
import { calDavTexts } from './caldav.ts'
import { clusterTexts } from './cluster.ts'
import { commonTexts } from './common.ts'
import { entryPreviewTexts } from './entry-preview.ts'
import { historyTexts } from './history.ts'
import { homeTexts } from './home.ts'
import { importExportTexts } from './import-export.ts'
import { itemFieldTexts } from './item-fields.ts'
import { itemTexts } from './items.ts'
import { keptRecipeTexts } from './kept-recipes.ts'
import { listFileTexts } from './list-files.ts'
import { listTexts } from './lists.ts'
import { mailTexts } from './mail.ts'
import { openIdTexts } from './openid.ts'
import { passwordResetTexts } from './password-reset.ts'
import { pictureTexts } from './pictures.ts'
import { priceTexts } from './prices.ts'
import { pushTexts } from './push.ts'
import { recipeErrorTexts } from './recipe-errors.ts'
import { recipeTexts } from './recipes.ts'
import { remoteChangeTexts } from './remote-changes.ts'
import { searchTexts } from './search.ts'
import { shareTargetTexts } from './share-target.ts'
import { sharingTexts } from './sharing.ts'
import { shopTexts } from './shops.ts'
import { suggestionTexts } from './suggestions.ts'
import { tokenTexts } from './tokens.ts'

export const enCatalogue: MessageCatalogue = {
  ...commonTexts,
  ...accountTexts,
  ...passwordResetTexts,
  ...accountDataTexts,
  ...itemTexts,
  ...entryPreviewTexts,
  ...itemFieldTexts,
  ...aisleTexts,
  ...aisleLayoutTexts,
  ...priceTexts,
  ...shareTargetTexts,
  ...recipeTexts,
  ...keptRecipeTexts,
  ...remoteChangeTexts,
  ...pushTexts,
  ...sharingTexts,
  ...shopTexts,
  ...suggestionTexts,
  ...pictureTexts,
  ...openIdTexts,
  ...searchTexts,
  ...listTexts,
  ...historyTexts,
  ...clusterTexts,
  ...homeTexts,
  ...tokenTexts,
  ...calDavTexts,
  ...importExportTexts,
  ...apiTexts,
  ...recipeErrorTexts,
  ...listFileTexts,
  ...mailTexts
}
