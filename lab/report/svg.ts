export const escapeXml = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')

/** A colour-blind-safe palette. Each series also has its own row in the plot. */
export const PLOT_COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00']
export const PLOT_FAILURE_COLOUR = '#b00020'

export const roundToTenth = (value: number) => Math.round(value * 10) / 10
