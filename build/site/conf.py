"""Sphinx settings for the manual's site. The pages are the checkout's Markdown files, where they are."""
import json
import posixpath
import re
from collections import Counter
from pathlib import Path
from typing import Any

from docutils import nodes  # type: ignore  # its type stubs are a separate package
from pygments.lexers.special import TextLexer
from sphinx.application import Sphinx
from sphinx.search.en import SearchEnglish

JAVADOC = 'build/site/javadoc'
DECISIONS = 'build/site/decisions'
SETTINGS = 'docs/reference/settings'
MIRROR_SETTINGS = 'docs/reference/mirror-settings'

project = 'Barnabas'
root_doc = 'README'
include_patterns = ['*.md', 'docs/**', 'examples/README.md', 'proof/benchmarks/README.md', 'build/site/*.md']
source_suffix = {'.md': 'markdown'}
extensions = ['myst_parser']
myst_heading_anchors = 6
highlight_language = 'none'
smartquotes = False  # it would turn the two hyphens of an option into a dash
suppress_warnings = ['misc.highlighting_failure']  # examples leave parts out
html_theme = 'furo'
html_title = 'Barnabas'
html_copy_source = False
html_show_copyright = False
html_static_path = ['static']
html_css_files = ['manual.css']
html_search_scorer = str(Path(__file__).with_name('ranking.js'))


class ManualSearch(SearchEnglish):
    """Searches for a setting by its whole name, and for Chinese, which has no spaces, by pairs of characters."""

    stopwords = SearchEnglish.stopwords | {'can', 'do', 'does', 'how', 'i', 'my', 'what', 'when', 'where', 'why'}
    js_splitter_code = r'''
        var splitQuery = (query) => [
          ...query.match(/\w+(\.\w+)*/g) ?? [],
          ...Array.from(query.matchAll(/(?=([\u4e00-\u9fff]{2}))/g), (pair) => pair[1]),
        ];'''

    def split(self, text: str) -> list[str]:
        words = re.findall(r'\w+', text, re.ASCII)
        names = re.findall(r'\w+(?:\.\w+)+', text, re.ASCII)
        return words + names + re.findall(r'(?=([\u4e00-\u9fff]{2}))', text)


def toctree(caption: str, entries: list[str]) -> str:
    return '\n'.join(['', '```{toctree}', f':caption: {caption}', ':hidden:', ':glob:', *entries, '```', ''])


def navigation(readme: str) -> str:
    """Makes a section of each row in the README's table of contents, so that there is only one list of pages."""
    sections = []
    for task, links in re.findall(r'^\| ([^|]+) \| (\[.+) \|$', readme.split('## Documentation')[1], re.MULTILINE):
        entries = [f'{title} <{page}>' for title, page in re.findall(r'\[([^]]+)]\(([^)]+)\.md\)', links)]
        sections.append(toctree(task[0].upper() + task[1:], entries))
    return ''.join(sections) + toctree('More', [JAVADOC, '中文 <README.zh-CN>', 'proof/benchmarks/README'])


def prepare(app: Sphinx, page: str, source: list[str]) -> None:
    # A site has no listings of folders.
    index = posixpath.relpath(DECISIONS + '.md', posixpath.dirname(page) or '.')
    source[0] = re.sub(r'\]\((\.\./|docs/)*decisions/?\)', f']({index})', source[0])
    if page == root_doc:
        source[0] += navigation(source[0])
    elif page == 'ARCHITECTURE':
        source[0] += toctree('Internals', ['docs/internals/*'])


def index_settings(app: Sphinx, doctree: nodes.document) -> None:
    """Gives each setting's row an anchor, such as #topic-retention.ms, and makes the row a search result."""
    if app.env.docname == SETTINGS:
        sections = doctree.next_node(nodes.section).children
        scopes = {it['ids'][0]: it for it in sections if isinstance(it, nodes.section)}
    elif app.env.docname == MIRROR_SETTINGS:
        scopes = {'mirror': doctree}
    else:
        return
    for scope, part in scopes.items():
        for row in list(part.findall(nodes.row)):
            for name in list(row[0].findall(nodes.literal)):
                anchor = f'{scope}-{name.astext()}'
                row['ids'].append(anchor)
                name.replace_self(nodes.reference('', '', name.deepcopy(), refid=anchor))
                app.env.domains.standard_domain.note_object(f'{scope}-setting', name.astext(), anchor, row)


def count_words(app: Sphinx, failure: Exception | None) -> None:
    """Writes how often each page repeats a word, for ranking.js. Sphinx's index has only whether a page has it."""
    if failure:
        return
    language = ManualSearch({})
    counts = {}
    for page in sorted(app.env.found_docs):
        words = Counter(language.split(app.env.get_doctree(page).astext().lower()))
        stems: Counter[str] = Counter()
        for word, count in words.items():
            stems[language.stem(word)] += count
        counts[page] = {'length': words.total(), 'repeated': {stem: n for stem, n in stems.items() if n > 1}}
    # The counts go first, because loading the index starts a waiting search.
    index = app.outdir / 'searchindex.js'
    index.write_bytes(f'var wordCounts = {json.dumps(counts, separators=(",", ":"))};\n'.encode() + index.read_bytes())


def finish(app: Sphinx, page: str, template: str, context: dict[str, Any], doctree: object) -> None:
    if page == 'README.zh-CN':
        context['language'] = 'zh-CN'  # or a browser may pick Japanese forms of the characters
    if 'class="highlight-mermaid' in context.get('body', ''):
        app.add_js_file('mermaid.min.js')
        app.add_js_file('diagrams.js')


def setup(app: Sphinx) -> None:
    app.add_search_language(ManualSearch)
    app.add_lexer('mermaid', TextLexer)
    for scope in ('broker', 'topic', 'group', 'mirror'):
        app.add_object_type(f'{scope}-setting', f'{scope}-setting', objname=f'{scope} setting')
    app.connect('build-finished', count_words)
    app.connect('doctree-read', index_settings)
    app.connect('html-page-context', finish)
    app.connect('source-read', prepare)
