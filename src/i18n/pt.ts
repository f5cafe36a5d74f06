import { accountDataTexts } from '../features/account-data/texts.pt.ts'
import { accountTexts } from '../features/accounts/texts.pt.ts'
import { apiTexts } from '../features/api-docs/texts.pt.ts'
import { clusterTexts } from '../features/cluster/texts.pt.ts'
import { historyTexts } from '../features/history/texts.pt.ts'
import { homeTexts } from '../features/home/texts.pt.ts'
import { importExportTexts } from '../features/import-export/texts.pt.ts'
import { itemTexts } from '../features/items/texts.pt.ts'
import { listTexts } from '../features/lists/texts.pt.ts'
import { openIdTexts } from '../features/openid/texts.pt.ts'
import { passwordResetTexts } from '../features/password-reset/texts.pt.ts'
import { pictureTexts } from '../features/pictures/texts.pt.ts'
import { searchTexts } from '../features/search/texts.pt.ts'
import { sharingTexts } from '../features/sharing/texts.pt.ts'
import { shopTexts } from '../features/shops/texts.pt.ts'
import { suggestionTexts } from '../features/suggestions/texts.pt.ts'
import { tokenTexts } from '../features/tokens/texts.pt.ts'
import { file } from '../lists/import-export/texts.pt.ts'
import { mail } from '../mail/texts.pt.ts'
import { commonTexts } from './common.pt.ts'

/** The Portuguese (Portugal) texts, and the master list of keys: the other languages are typed by these. */
export const ptCatalogue = {
  ...commonTexts,
  ...accountTexts,
  ...passwordResetTexts,
  ...accountDataTexts,
  ...itemTexts,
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
  ...importExportTexts,
  ...apiTexts,
  ...file,
  ...mail
}
