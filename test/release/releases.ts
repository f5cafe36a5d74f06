export interface EarlierRelease {
  commit: string
  /**
   * True if the release has the API and `carrinho backup`, and can serve on the current schema. False only for the
   * first release.
   */
  hasApi: boolean
  hasSharing: boolean
  /** True from 1.1 on: aisles, prices and the other data of household-data.ts. */
  hasHouseholdData: boolean
  /** True from 1.2 on: the data of price-choice-data.ts and push-data.ts. */
  hasFeaturesOf12?: boolean
  /** True from 1.3 on: the data of aisle-data.ts, recipe-data.ts and task-app-data.ts. */
  hasFeaturesOf13?: boolean
  /** True from 1.4 on: the data of row-fact-data.ts, and `carrinho dump`. */
  hasFeaturesOf14?: boolean
}

export const RELEASE_1_0: EarlierRelease = {
  commit: '5be4ddd',
  hasApi: true,
  hasSharing: true,
  hasHouseholdData: false
}

export const RELEASE_1_1: EarlierRelease = {
  commit: '06ecdf7f',
  hasApi: true,
  hasSharing: true,
  hasHouseholdData: true
}

export const RELEASE_1_2: EarlierRelease = {
  commit: '4faf3842',
  hasApi: true,
  hasSharing: true,
  hasHouseholdData: true,
  hasFeaturesOf12: true
}

export const RELEASE_1_3: EarlierRelease = { ...RELEASE_1_2, commit: '8b81c787', hasFeaturesOf13: true }

export const RELEASE_1_4: EarlierRelease = { ...RELEASE_1_3, commit: 'a08d06b2', hasFeaturesOf14: true }

/** The releases whose data every later release must open. After adding one, run create-dumps.ts. */
export const EARLIER_RELEASES: EarlierRelease[] = [
  { commit: '1ab4e49', hasApi: false, hasSharing: false, hasHouseholdData: false },
  { commit: '68212b8', hasApi: true, hasSharing: false, hasHouseholdData: false },
  { commit: '3134f10', hasApi: true, hasSharing: false, hasHouseholdData: false },
  RELEASE_1_0,
  { commit: '338326b', hasApi: true, hasSharing: true, hasHouseholdData: true },
  RELEASE_1_1,
  RELEASE_1_2,
  RELEASE_1_3,
  RELEASE_1_4
]

export interface RecordedRelease {
  version: string
  commit: string
}

/** The releases whose requests every later release must accept. After adding one, run create-recordings.ts. */
export const RECORDED_RELEASES: RecordedRelease[] = [
  { version: '1.0', commit: RELEASE_1_0.commit },
  { version: '1.1', commit: RELEASE_1_1.commit },
  { version: '1.2', commit: RELEASE_1_2.commit },
  { version: '1.3', commit: RELEASE_1_3.commit },
  { version: '1.4', commit: RELEASE_1_4.commit }
]

/** Returns the recorded releases from this version on. */
export const listRecordedReleasesSince = (first: string): RecordedRelease[] =>
  RECORDED_RELEASES.slice(RECORDED_RELEASES.findIndex(({ version }) => version === first))

export const isRecordedSince = (version: string, first: string): boolean =>
  listRecordedReleasesSince(first).some(release => release.version === version)
