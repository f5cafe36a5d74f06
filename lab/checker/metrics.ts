/** The values of a metric in Prometheus' text, added up by one of its labels. */
export function sumMetricByLabel(text: string, name: string, label: string): Map<string, number> {
  const sums = new Map<string, number>()
  for (const [, labels = '', value] of text.matchAll(new RegExp(`^${name}(?:\\{(.*)\\})? (\\S+)$`, 'gm'))) {
    const labelValue = new RegExp(`(?:^|,)${label}="([^"]*)"`).exec(labels)?.[1] ?? ''
    sums.set(labelValue, (sums.get(labelValue) ?? 0) + Number(value))
  }
  return sums
}
