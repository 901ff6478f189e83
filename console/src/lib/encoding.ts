// decodeModel decodes a model file by its byte order mark or XML declaration. It falls back to UTF-8.
export function decodeModel(bytes: Uint8Array): string {
  const head = String.fromCharCode(...bytes.subarray(0, 1000))
  if (/^(\xff\xfe|<\0)/.test(head)) return new TextDecoder('utf-16le').decode(bytes)
  if (/^(\xfe\xff|\0<)/.test(head)) return new TextDecoder('utf-16be').decode(bytes)
  const declared = /^<\?xml\s[^>]*?encoding\s*=\s*["'](?!utf)([^"']+)/i.exec(head)?.[1]
  try {
    return new TextDecoder(declared).decode(bytes)
  } catch {
    return new TextDecoder().decode(bytes) // the server reports unknown encodings
  }
}
