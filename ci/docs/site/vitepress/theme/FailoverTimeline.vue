<!-- Embeds the timeline viewer for specs/tour/failover.edn, which build.sh generates. -->
<script setup>
import {withBase} from 'vitepress'

const url = withBase('/failover-timeline.html')
</script>

<template>
    <p>Explore the run below, or <a :href="url" target="_blank">open the timeline in its own window</a>.</p>
    <div class="timeline"><iframe :src="url" title="Interactive timeline of the failover" loading="lazy" /></div>
</template>
