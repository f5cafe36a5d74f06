import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'

/**
 * Creates a self-signed certificate and its key in `folder`. Returns their paths, and the text of both as `pem`.
 * @param hosts the subject's alternative names, in OpenSSL's format
 */
export async function createSelfSignedCertificate(folder: string, hosts = 'DNS:localhost') {
  const [certificate, key] = [join(folder, 'carrinho.pem'), join(folder, 'carrinho.key')]
  const request = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2']
  const subject = ['-subj', '/CN=a test server', '-addext', `subjectAltName=${hosts}`]
  await promisify(execFile)('openssl', [...request, ...subject, '-keyout', key, '-out', certificate])
  return { certificate, key, pem: (await readFile(certificate, 'utf8')) + (await readFile(key, 'utf8')) }
}
