// Copies the repository's Markdown into a VitePress source directory, and rewrites its links for the site.
// Run it in the repository's root. The sections and links of specs/README.md become the sidebar.
import {execFileSync} from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path/posix'

const output = process.argv[2]
const CONTENTS = 'specs/README.md'
/** On GitHub, links to the test kit's API show the sources. On the site, they show the Javadoc. */
const TEST_KIT = 'sim/testkit/src/main/java/dev/seedlog/testkit'
const CODE_OR_LINK = /^ *```[^]*?^ *```$|`[^`\n]*`|\]\(([^)#\s:]+)(#[^)\s]*)?\)/gm
/** GitHub hides these comments, and the site shows their content. */
const SITE_ONLY = /<!-- site: (.*?) -->/g

const documents = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard', '*.md'],
    {encoding: 'utf8'}).trim().split('\n')

function pageOf(document) {
    return document === CONTENTS ? '/contents.md'
        : '/' + document.replace(/^specs\//, '').replace(/README\.md$/, 'index.md').toLowerCase()
}

function write(name, content) {
    fs.mkdirSync(path.dirname(output + name), {recursive: true})
    fs.writeFileSync(output + name, content)
}

/** Returns the URL for a relative link, and copies the linked file if it is not a page. */
function resolve(document, link) {
    const file = path.join(path.dirname(document), link).replace(/\/$/, '')
    if (!fs.existsSync(file)) {
        throw new Error(`${document}: broken link to ${link}`)
    }
    const page = [file, `${file}/README.md`].find(name => documents.includes(name))
    if (page) {
        return pageOf(page)
    }
    if (file === TEST_KIT) {
        return '/javadoc/dev/seedlog/testkit/package-summary.html'
    }
    if (/\.(png|svg)$/.test(file)) {
        write(`/public/images/${file}`, fs.readFileSync(file))
        return `/images/${file}`
    }
    if (process.env.SITE_SOURCE_URL) {
        return `${process.env.SITE_SOURCE_URL}/${file}`
    }
    const copy = `/source/${file.replace(/^\./, '')}.txt`
    write(`/public${copy}`, fs.statSync(file).isDirectory() ? fs.readdirSync(file).join('\n') : fs.readFileSync(file))
    return copy
}

for (const document of documents) {
    write(pageOf(document), fs.readFileSync(document, 'utf8').replace(SITE_ONLY, '$1').replace(CODE_OR_LINK,
        (match, link, anchor = '') => link ? `](${resolve(document, link)}${anchor})` : match))
}

const sidebar = fs.readFileSync(CONTENTS, 'utf8').split(/^## /m).slice(1).map(section => ({
    text: section.slice(0, section.indexOf('\n')),
    collapsed: false,
    items: [...section.matchAll(/\[([^\]]+)\]\(([^)#]+)\)/g)].map(([, text, target]) => {
        const link = resolve(CONTENTS, target)
        return link.endsWith('.md') ? {text, link} : {text, link, target: '_self'}
    }),
}))
write('/.vitepress/sidebar.json', JSON.stringify(sidebar))
