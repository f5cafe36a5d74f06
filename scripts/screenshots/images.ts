import { mkdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page } from 'playwright-core'
import sharp from 'sharp'

const SIDE_BY_SIDE_GAP_PX = 24

/** Saves an image as docs/NAME.png, with a palette, which makes it less than half as large. */
export async function saveImage(name: string, image: Buffer): Promise<void> {
  const path = fileURLToPath(new URL(`../../docs/${name}.png`, import.meta.url))
  mkdirSync(dirname(path), { recursive: true })
  const { size } = await sharp(image).png({ palette: true, effort: 10 }).toFile(path)
  console.log(`docs/${name}.png: ${Math.round(size / 1024)} KB`)
}

export async function saveScreenshot(name: string, page: Page): Promise<void> {
  await saveImage(name, await page.screenshot())
}

/** Joins two images of the same size, with a transparent gap. */
export async function joinSideBySide(left: Buffer, right: Buffer): Promise<Buffer> {
  const { width, height } = await sharp(left).metadata()
  const offset = width + SIDE_BY_SIDE_GAP_PX
  return sharp({ create: { width: offset + width, height, channels: 4, background: '#0000' } })
    .composite([left, right].map((input, index) => ({ input, left: index * offset, top: 0 })))
    .png()
    .toBuffer()
}
