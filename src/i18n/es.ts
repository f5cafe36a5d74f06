import { accountDataTexts } from '../features/account-data/texts.es.ts'
import { accountTexts } from '../features/accounts/texts.es.ts'
import { apiTexts } from '../features/api-docs/texts.es.ts'
import { clusterTexts } from '../features/cluster/texts.es.ts'
import { historyTexts } from '../features/history/texts.es.ts'
import { homeTexts } from '../features/home/texts.es.ts'
import { importExportTexts } from '../features/import-export/texts.es.ts'
import { itemTexts } from '../features/items/texts.es.ts'
import { listTexts } from '../features/lists/texts.es.ts'
import { openIdTexts } from '../features/openid/texts.es.ts'
import { passwordResetTexts } from '../features/password-reset/texts.es.ts'
import { pictureTexts } from '../features/pictures/texts.es.ts'
import { searchTexts } from '../features/search/texts.es.ts'
import { sharingTexts } from '../features/sharing/texts.es.ts'
import { shopTexts } from '../features/shops/texts.es.ts'
import { suggestionTexts } from '../features/suggestions/texts.es.ts'
import { tokenTexts } from '../features/tokens/texts.es.ts'
import { file } from '../lists/import-export/texts.es.ts'
import { mail } from '../mail/texts.es.ts'
import type { MessageCatalogue } from './catalogue.ts'
import { commonTexts } from './common.es.ts'

export const esCatalogue: MessageCatalogue = {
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
