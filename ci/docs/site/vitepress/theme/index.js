import DefaultTheme from 'vitepress/theme'
import Diagram from './Diagram.vue'
import FailoverTimeline from './FailoverTimeline.vue'
import './style.css'

export default {
    extends: DefaultTheme,
    enhanceApp({app}) {
        app.component('Diagram', Diagram).component('FailoverTimeline', FailoverTimeline)
    },
}
