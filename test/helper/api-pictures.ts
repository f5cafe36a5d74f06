import assert from 'node:assert/strict'
import type { ApiCallOptions, ApiClient } from './api.ts'
import type { ApiPicture } from './api-site.ts'
import type { TestResponse } from './requests.ts'

/** Uploads a picture through the API, as `image/jpeg` unless the headers override it. */
export const uploadPictureViaApi = (
  apiClient: ApiClient,
  path: string,
  raw: Buffer | undefined,
  { headers, ...options }: ApiCallOptions = {}
): Promise<TestResponse> =>
  apiClient.post(path, undefined, {
    ...options,
    ...(raw && { raw }),
    headers: { 'content-type': 'image/jpeg', ...headers }
  })

export const parseAddedPicture = (response: TestResponse): ApiPicture & { list: string; version: number } => {
  assert.ok([200, 201].includes(response.status), response.text)
  return response.json() as ApiPicture & { list: string; version: number }
}

/** Converts a URL from an API response to the path that `ApiClient` takes. */
export const stripApiPrefix = (url: string): string => url.replace('/api/v1', '')
