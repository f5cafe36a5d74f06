/** The maximum length of a picture's longer side, in pixels. It equals the size at which the server stores pictures. */
const MAX_SIDE_PX = 1600
const JPEG_QUALITY = 0.85

/** The formats that the server reads. An iPhone converts a HEIC picture for a file input that accepts only these. */
export const ACCEPTED_IMAGE_TYPES = ['image/jpeg', 'image/png', 'image/webp']

/**
 * Scales a picture down to an upright JPEG. Returns the file itself if it is unreadable, or already small and in a
 * format that the server reads.
 */
export async function downscaleImageBeforeUpload(file: File): Promise<Blob> {
  try {
    // Throws in old browsers and for unknown formats. The server then scales the picture, or rejects it.
    const image = await createImageBitmap(file, { imageOrientation: 'from-image' })
    const scale = Math.min(1, MAX_SIDE_PX / Math.max(image.width, image.height))
    const canvas = document.createElement('canvas')
    canvas.width = Math.max(1, Math.round(image.width * scale))
    canvas.height = Math.max(1, Math.round(image.height * scale))
    const context = canvas.getContext('2d')
    if (!context) return file
    context.fillStyle = '#fff'
    context.fillRect(0, 0, canvas.width, canvas.height)
    context.drawImage(image, 0, 0, canvas.width, canvas.height)
    const resized = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, 'image/jpeg', JPEG_QUALITY))
    const needsConversion = scale < 1 || !ACCEPTED_IMAGE_TYPES.includes(file.type)
    return resized && (needsConversion || resized.size < file.size) ? resized : file
  } catch {
    return file
  }
}
