import { useData, withBase } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { h, onMounted, ref, watch } from 'vue';
import './style.css';

let loading;
let diagrams = 0;

/** Loads Mermaid once. The script is 2.5 MB, so only pages with a diagram load it. */
function loadMermaid() {
  return (loading ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: withBase('/mermaid/mermaid.js'), onload, onerror }));
  }));
}

/** A diagram. Its source is displayed until Mermaid has rendered it, or if rendering fails. */
const MermaidDiagram = {
  props: ['source'],
  setup(props) {
    const { isDark } = useData();
    const source = decodeURIComponent(props.source);
    const svg = ref();
    async function render() {
      await loadMermaid();
      window.mermaid.initialize({ startOnLoad: false, suppressErrorRendering: true, theme: isDark.value ? 'dark' : 'neutral' });
      svg.value = (await window.mermaid.render(`diagram-${diagrams++}`, source)).svg;
    }
    onMounted(render);
    watch(isDark, render);
    return () => (svg.value ? h('div', { class: 'diagram', innerHTML: svg.value }) : h('pre', { class: 'diagram' }, source));
  },
};

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => void app.component('MermaidDiagram', MermaidDiagram),
};
