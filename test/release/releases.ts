export interface Release {
  commit: string
  /** It has the API and `carrinho backup`, and can serve on today's schema. The first release has and can do none of these. */
  hasApi: boolean
  hasSharing: boolean
}

/** The releases whose data every later release must open. After adding one, run create-dumps.ts. */
export const EARLIER_RELEASES: Release[] = [
  { commit: '1ab4e49', hasApi: false, hasSharing: false },
  { commit: '68212b8', hasApi: true, hasSharing: false },
  { commit: '3134f10', hasApi: true, hasSharing: false },
  { commit: '5be4ddd', hasApi: true, hasSharing: true }
]
