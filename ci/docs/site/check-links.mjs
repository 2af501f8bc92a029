// Fails if a page of the built site refers to a missing file or anchor. VitePress's own check ignores anchors.
import fs from 'node:fs'

const root = process.argv[2]
const site = new URL(process.env.SITE_BASE ?? '/', 'http://site')
const pages = fs.readdirSync(root, {recursive: true})
    .filter(name => name.endsWith('.html') && !/^(javadoc|failover-timeline)/.test(name))

function exists(url) {
    const file = `${root}/${decodeURIComponent(url.pathname.slice(site.pathname.length))}`.replace(/\/$/, '/index.html')
    return url.pathname.startsWith(site.pathname) && fs.existsSync(file)
        && (!url.hash || fs.readFileSync(file, 'utf8').includes(` id="${decodeURIComponent(url.hash.slice(1))}"`))
}

for (const page of pages) {
    for (const [, link] of fs.readFileSync(`${root}/${page}`, 'utf8').matchAll(/<\w[^>]* (?:href|src)="([^"]+)"/g)) {
        const url = new URL(link, new URL(page, site))
        if (url.origin === site.origin && !exists(url)) {
            console.error(`${page}: broken link to ${link}`)
            process.exitCode = 1
        }
    }
}
