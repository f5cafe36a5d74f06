/** Whether an endpoint's host ends in `.invalid`, and so can never be resolved (RFC 6761). */
export const hasInvalidHost = (endpoint: string): boolean =>
  URL.canParse(endpoint) && /\.invalid\.?$/.test(new URL(endpoint).hostname)

/**
 * Whether an endpoint is what Edge on Android returns in place of a working one. Other hosts at `.invalid` may subscribe,
 * because programs use them as stand-ins.
 */
export const isRemovedEndpoint = (endpoint: string): boolean =>
  new URL(endpoint).hostname === 'permanently-removed.invalid'
