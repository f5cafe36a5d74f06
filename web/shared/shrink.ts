/** As the server keeps it. */
const side = 1600
const quality = 0.85

/** A JPEG of the size that is kept, upright; as it is where the browser cannot read it, or it is small already. */
export async function shrink(file: File): Promise<Blob> {
  try {
    // Not where a browser is too old for it, or does not know the format: the server does it then, or says what is wrong.
    const image = await createImageBitmap(file, { imageOrientation: 'from-image' })
    const scale = Math.min(1, side / Math.max(image.width, image.height))
    const canvas = document.createElement('canvas')
    canvas.width = Math.max(1, Math.round(image.width * scale))
    canvas.height = Math.max(1, Math.round(image.height * scale))
    const context = canvas.getContext('2d')
    if (!context) return file
    context.fillStyle = '#fff'
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.drawImage(image, 0, 0, canvas.width, canvas.height)
    const small = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, 'image/jpeg', quality))
    return small && (scale < 1 || small.size < file.size) ? small : file
  } catch {
    return file
  }
}
