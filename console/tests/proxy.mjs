import { existsSync, readFileSync } from 'node:fs'
import { createServer, request } from 'node:http'
import { extname } from 'node:path'
import { pipeline } from 'node:stream'

const dist = new URL('../dist', import.meta.url).pathname
const types = { '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml', '.woff2': 'font/woff2' }

// startProxy publishes a server, optionally below a path prefix. With DIST=1 it serves the console from console/dist
// instead of the binary, under the server's Content Security Policy.
export async function startProxy(target, prefix = '') {
  const embedded = await fetch(target, { headers: { Accept: 'text/html' } })
  const embeddedHtml = await embedded.text()
  const proxy = createServer((incoming, outgoing) => {
    if (!incoming.url.startsWith(prefix + '/')) return outgoing.writeHead(404).end()
    const path = incoming.url.slice(prefix.length)

    const forwarded = request(target + path, { method: incoming.method, headers: incoming.headers }, (response) => {
      // Assets are replaced only after the server has answered, so that they fail while it is down.
      if (process.env.DIST && types[extname(path)] && !path.includes('..') && existsSync(dist + path)) {
        response.resume()
        return outgoing
          .writeHead(200, { 'Content-Type': types[extname(path)], 'Cache-Control': 'max-age=3600' })
          .end(readFileSync(dist + path))
      }
      // Only the console's index.html varies by Accept and is HTML.
      const { vary = '', 'content-type': type = '', 'content-security-policy': policy } = response.headers
      if (type.startsWith('text/html') && vary.includes('Accept,')) {
        response.resume()
        const html = process.env.DIST ? readFileSync(`${dist}/index.html`, 'utf8') : embeddedHtml
        return outgoing
          .writeHead(200, { 'Content-Type': type, 'Content-Security-Policy': policy.replaceAll('*:*', `*:*${prefix}`) })
          .end(html.replace('<base href="/', `<base href="${prefix}/`))
      }
      pipeline(response, outgoing.writeHead(response.statusCode, response.headers), () => {})
    })
    incoming.pipe(forwarded).on('error', () => outgoing.destroy())
    outgoing.on('close', () => forwarded.destroy())
  })
  proxy.keepAliveTimeout = 0
  await new Promise((listening) => proxy.listen(0, '127.0.0.1', listening))
  return {
    url: `http://127.0.0.1:${proxy.address().port}${prefix}`,
    setTarget: (url) => (target = url),
    stop: () => proxy.close().closeAllConnections(),
  }
}
