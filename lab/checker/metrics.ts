/** Sums a metric's samples in Prometheus text format, grouped by the value of one label. */
export function sumMetricByLabel(text: string, name: string, label: string): Map<string, number> {
  const sums = new Map<string, number>()
  for (const [, labels = '', value] of text.matchAll(new RegExp(`^${name}(?:\\{(.*)\\})? (\\S+)$`, 'gm'))) {
    const labelValue = new RegExp(`(?:^|,)${label}="([^"]*)"`).exec(labels)?.[1] ?? ''
    sums.set(labelValue, (sums.get(labelValue) ?? 0) + Number(value))
  }
  return sums
}
