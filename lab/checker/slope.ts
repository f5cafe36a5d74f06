export interface RegressionPoint {
  x: number
  y: number
}

/**
 * Returns the slope of the least-squares line through the points.
 * @throws Error if there are fewer than two distinct x values
 */
export function computeRegressionSlope(points: readonly RegressionPoint[]): number {
  const mean = (values: number[]) => values.reduce((sum, value) => sum + value, 0) / values.length
  const meanX = mean(points.map(point => point.x))
  const meanY = mean(points.map(point => point.y))
  const sumOfSquares = points.reduce((sum, { x }) => sum + (x - meanX) ** 2, 0)
  if (!(sumOfSquares > 0)) throw new Error('a slope needs at least two distinct x values')
  return points.reduce((sum, { x, y }) => sum + (x - meanX) * (y - meanY), 0) / sumOfSquares
}
