// Lists the API operations that the browser tests do not use: REQUESTS=file npm test, then api-coverage.mjs file.
import { readFileSync } from 'node:fs'

const { paths } = JSON.parse(readFileSync(new URL('../../api/openapi.json', import.meta.url), 'utf8'))
const operations = Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods)
    .filter(([, o]) => o.operationId)
    .map(([method, o]) => ({
      id: o.operationId,
      fixed: !path.includes('{'),
      is: new RegExp(`^${method.toUpperCase()} /v2${path.replace(/\{\w+\}/g, '[^/]+')}$`),
    })),
)
operations.sort((a, b) => Number(b.fixed) - Number(a.fixed)) // matches /jobs/search before /jobs/{key}
const used = new Set(
  readFileSync(process.argv[2], 'utf8')
    .split('\n')
    .map((line) => operations.find((o) => o.is.test(line))?.id)
    .filter(Boolean),
)
console.log(`${used.size} of ${operations.length} operations were used. The others:`)
console.log(
  operations
    .filter((o) => !used.has(o.id))
    .map((o) => o.id)
    .sort()
    .join(' '),
)
