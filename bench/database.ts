import mysql from 'mysql2/promise'
import pg from 'pg'
import { runCliForBench } from './processes.ts'

interface AdminConnection {
  query(sql: string): Promise<unknown>
  end(): Promise<unknown>
}

async function connect(server: string): Promise<AdminConnection> {
  if (!server.startsWith('postgres')) return mysql.createConnection(server)
  const admin = new pg.Client({ connectionString: server })
  await admin.connect()
  return admin
}

/** Creates an empty database on `server` and migrates it with the build in `folder` (default: this build). */
export async function createBenchDatabase(
  server: string,
  name: string,
  folder?: string
): Promise<{ url: string; drop(): Promise<void> }> {
  const admin = await connect(server)
  const isPostgres = server.startsWith('postgres')
  await admin.query(`drop database if exists ${name}`)
  await admin.query(
    `create database ${name} ${isPostgres ? "encoding 'UTF8' template template0" : 'character set utf8mb4'}`
  )
  const parsedUrl = new URL(server)
  parsedUrl.pathname = `/${name}`
  const url = parsedUrl.href
  await runCliForBench(['migrate'], { DB_HOST: url }, folder)
  return {
    url,
    async drop() {
      await admin.query(`drop database ${name}${isPostgres ? ' with (force)' : ''}`)
      await admin.end()
    }
  }
}
