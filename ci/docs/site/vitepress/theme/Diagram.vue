<!-- Renders a Mermaid diagram. The library is part of the site, and is loaded only on pages with a diagram. -->
<script setup>
import {useData} from 'vitepress'
import {onMounted, ref, useId, watch} from 'vue'

const props = defineProps({source: String})
const {isDark} = useData()
const id = useId()
const svg = ref('')

async function render() {
    const {default: mermaid} = await import('mermaid')
    const theme = isDark.value ? 'dark' : 'neutral'
    mermaid.initialize({startOnLoad: false, theme})
    svg.value = (await mermaid.render(`diagram-${id}-${theme}`, decodeURIComponent(props.source))).svg
}

onMounted(render)
watch(isDark, render)
</script>

<template>
    <div class="diagram" v-html="svg" />
</template>
