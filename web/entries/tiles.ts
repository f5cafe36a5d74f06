export const open = async (): Promise<boolean> => false
