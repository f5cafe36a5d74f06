// A web server's heartbeat names a picture folder that it cannot use, in `servers.rejected_folder`. The value is the
// absolute path of another site's folder, or an error code and the path, as in `EACCES /srv/carrinho`.

interface FolderReport {
  path: string
  errorCode: string | undefined
}

export const formatFolderReport = ({ path, errorCode }: FolderReport): string =>
  errorCode === undefined ? path : `${errorCode} ${path}`

export function parseFolderReport(text: string): FolderReport {
  const [, errorCode, path = text] = /^(E[A-Z]+) (.*)$/s.exec(text) ?? []
  return { path, errorCode }
}
