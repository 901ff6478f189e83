// basePath is the prefix below which the server is published, from <base href>. It is "" or like "/tutti".
export const basePath = new URL(document.baseURI).pathname.replace(/\/$/, '')

// withBasePath turns a server path such as "/v2/topology" into a URL for fetch, <a> or location.
export const withBasePath = (path: string) => basePath + path
