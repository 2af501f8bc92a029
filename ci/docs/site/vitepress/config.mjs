import {slug} from 'github-slugger'
import {defineConfig} from 'vitepress'
import sidebar from './sidebar.json'

const base = process.env.SITE_BASE ?? '/'

function renderDiagrams(markdown) {
    const renderCode = markdown.renderer.rules.fence
    markdown.renderer.rules.fence = (tokens, index, ...rest) => {
        const token = tokens[index]
        if (token.info === 'mermaid') {
            return `<Diagram source="${encodeURIComponent(token.content)}" />`
        }
        token.info = token.info === 'story' ? 'text' : token.info
        return renderCode(tokens, index, ...rest)
    }
}

/** Javadoc and source files are not VitePress pages, so the browser must load them instead of the client-side router. */
function linkToStaticFiles(markdown) {
    const renderLink = markdown.renderer.rules.link_open
    markdown.renderer.rules.link_open = (tokens, index, ...rest) => {
        const href = tokens[index].attrGet('href')
        return /^\/(javadoc|source)\//.test(href) ? `<a href="${base}${href.slice(1)}" target="_self">`
            : renderLink(tokens, index, ...rest)
    }
}

export default defineConfig({
    title: 'Seedlog',
    description: 'A Kafka-compatible event streaming platform, built for deterministic simulation testing',
    base,
    outDir: '../html',
    head: [['link', {rel: 'icon', href: 'data:,'}]],
    ignoreDeadLinks: 'localhostLinks',
    markdown: {
        // The same anchors work on GitHub.
        anchor: {slugify: title => slug(title)},
        attrs: {disable: true},
        config: markdown => markdown.use(renderDiagrams).use(linkToStaticFiles),
    },
    vite: {build: {chunkSizeWarningLimit: 4000}},
    themeConfig: {
        nav: [{text: 'Quick start', link: '/guides/quickstart'}, {text: 'All pages', link: '/contents'}],
        sidebar,
        outline: [2, 3],
        search: {
            provider: 'local',
            options: {
                detailedView: true,
                miniSearch: {
                    searchOptions: {
                        // Most searches are for a task, so guides rank above internals.
                        boostDocument: id => id.includes('/guides/') ? 2 : id.includes('/reference/') ? 1.4 : 1,
                    },
                },
            },
        },
    },
})
