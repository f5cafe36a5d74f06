import type { Page } from 'playwright-core'

export const openPick = (page: Page) => page.getByRole('link', { name: 'Pick', exact: true }).click()

/** Opens a recipe's preview from the open sheet of tiles, where it is a tile or one of this week's dishes. */
export async function pickRecipe(page: Page, title: string): Promise<void> {
  await page.locator('#tiles').getByText(title, { exact: true }).click()
  if (await page.locator('#this-week [open]').count()) await page.getByRole('link', { name: 'Add to the list' }).click()
}
