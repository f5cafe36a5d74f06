import { accountDataTexts } from '../features/account-data/texts.en.ts'
import { accountTexts } from '../features/accounts/texts.en.ts'
import { apiTexts } from '../features/api-docs/texts.en.ts'
import { clusterTexts } from '../features/cluster/texts.en.ts'
import { historyTexts } from '../features/history/texts.en.ts'
import { homeTexts } from '../features/home/texts.en.ts'
import { importExportTexts } from '../features/import-export/texts.en.ts'
import { itemTexts } from '../features/items/texts.en.ts'
import { listTexts } from '../features/lists/texts.en.ts'
import { openIdTexts } from '../features/openid/texts.en.ts'
import { passwordResetTexts } from '../features/password-reset/texts.en.ts'
import { pictureTexts } from '../features/pictures/texts.en.ts'
import { searchTexts } from '../features/search/texts.en.ts'
import { sharingTexts } from '../features/sharing/texts.en.ts'
import { shopTexts } from '../features/shops/texts.en.ts'
import { suggestionTexts } from '../features/suggestions/texts.en.ts'
import { tokenTexts } from '../features/tokens/texts.en.ts'
import { file } from '../lists/import-export/texts.en.ts'
import { mail } from '../mail/texts.en.ts'
import type { MessageCatalogue } from './catalogue.ts'
import { commonTexts } from './common.en.ts'

export const enCatalogue: MessageCatalogue = {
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
