// Replaces the source of each Mermaid diagram with its picture.
/* global mermaid */
for (const block of document.querySelectorAll('.highlight-mermaid')) {
  block.className = 'diagram';
  block.textContent = block.textContent.trim();
}
mermaid.initialize({ startOnLoad: false });
mermaid.run({ querySelector: '.diagram' });
