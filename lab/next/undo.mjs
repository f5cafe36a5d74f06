// Usage: node undo.mjs contract | all. Reverts the next release's migrations, so that the previous release can be
// rolled out again. This is safe only in the lab, where nothing writes to the new column. Production migrations only go
// forward.

const steps = {
  contract: ['delete from schema_migrations where version = 9002'],
  all: [
    'alter table compras drop column if exists next_mark',
    'delete from schema_migrations where version in (9001, 9002)'
  ]
}[process.argv[2]]
const url = process.env.DB_HOST

if (url.startsWith('mysql')) {
  const { createConnection } = await import('mysql2/promise')
  const connection = await createConnection(url)
  for (const step of steps) await connection.query(step)
  await connection.end()
} else {
  const { default: pg } = await import('pg')
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  for (const step of steps) await client.query(step)
  await client.end()
}
