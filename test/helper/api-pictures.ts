import assert from 'node:assert/strict'
import type { ApiRequestOptions, TestApi } from './api.ts'
import type { PictureResponseBody } from './api-responses.ts'
import type { TestResponse } from './requests.ts'

/** Uploads a picture through the API, as `image/jpeg` unless the headers override it. */
export const uploadPictureViaApi = (
  api: TestApi,
  path: string,
  raw: Buffer | undefined,
  { headers, ...options }: ApiRequestOptions = {}
): Promise<TestResponse> =>
  api.post(path, undefined, {
    ...options,
    ...(raw && { raw }),
    headers: { 'content-type': 'image/jpeg', ...headers }
  })

export const parsePictureUploadResponse = (
  response: TestResponse
): PictureResponseBody & { list: string; version: number } => {
  assert.ok([200, 201].includes(response.status), response.text)
  return response.json() as PictureResponseBody & { list: string; version: number }
}

/** Converts a URL from an API response to the path that `TestApi` takes. */
export const stripApiPrefix = (url: string): string => url.replace('/api/v1', '')
