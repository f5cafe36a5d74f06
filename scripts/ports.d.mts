export function reserveFreePort(): Promise<number>
