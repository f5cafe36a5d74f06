export interface EarlierRelease {
  commit: string
  /**
   * True if the release has the API and `carrinho backup`, and can serve on the current schema. False only for the
   * first release.
   */
  hasApi: boolean
  hasSharing: boolean
}

/** The releases whose data every later release must open. After adding one, run create-dumps.ts. */
export const EARLIER_RELEASES: EarlierRelease[] = [
  { commit: '1ab4e49', hasApi: false, hasSharing: false },
  { commit: '68212b8', hasApi: true, hasSharing: false },
  { commit: '3134f10', hasApi: true, hasSharing: false },
  { commit: '5be4ddd', hasApi: true, hasSharing: true }
]
