"""Adapts Markdown that is written for a Git host to MkDocs."""

import os
import posixpath
import re
from pathlib import Path

from mkdocs.utils import get_relative_url

ROOT = Path(__file__).resolve().parents[2]


def on_config(config):
    """Builds the navigation from the headings and lists of docs/README.md."""
    nav = [{"Home": ["README.md", {"Contents": "docs/README.md"}]}]
    sections = [nav]
    listed = {"README.md"}
    for line in (ROOT / "docs/README.md").read_text("utf-8").splitlines():
        if heading := re.fullmatch(r"#(#+) (.+)", line):
            section = []
            del sections[len(heading[1]):]
            sections[-1].append({heading[2]: section})
            sections.append(section)
        elif item := re.match(r"- \[(.+?)]\((.+?)\)", line):
            path = posixpath.normpath("docs/" + item[2])
            sections[-1].append({item[1]: path})
            listed.add(path)
    nav[0]["Home"] += sorted({page.name for page in ROOT.glob("*.md")} - listed)
    config.nav = nav


def on_page_markdown(markdown, page, files, **_):
    """Ranks user pages first in searches. Points links to other files at $TARN_SOURCE_URL, or leaves their text."""
    if page.file.src_uri.startswith(("docs/guide/", "docs/reference/")):
        page.meta["search"] = {"boost": 4}
    markdown = markdown.replace("<details>", '<details markdown="1">')

    def rewrite(link):
        path = posixpath.normpath(posixpath.join(posixpath.dirname(page.file.src_uri), link[2]))
        if files.get_file_from_path(path) or not (ROOT / path).exists():
            return link[0]  # MkDocs checks the link.
        base = os.environ.get("TARN_SOURCE_URL", "").rstrip("/")
        return f"[{link[1]}]({base}/{path}{link[3]})" if base else f'<span title="{path}">{link[1]}</span>'

    return indent_lists(re.sub(r"\[([^][]+)]\(([^)#:\s]+)([^):\s]*)\)", rewrite, markdown))


def indent_lists(markdown):
    """Indents the contents of list items by the four spaces that Python-Markdown requires."""
    lines = []
    padding = ""
    in_code = False
    for line in markdown.splitlines():
        if not in_code and line[:1].strip():
            marker = re.match(r"- |\d\. ", line)
            padding = " " * (4 - marker.end()) if marker else ""
        in_code ^= line.lstrip().startswith("```")
        lines.append(padding + line if line.startswith(" ") else line)
    return "\n".join(lines)


def on_page_content(html, page, **_):
    """Unescapes the vertical bars in table cells, and loads Mermaid, which the theme would fetch from a CDN."""
    html = re.sub(r"<td.*</td>", lambda cell: cell[0].replace(r"\|", "|"), html)
    if 'class="mermaid"' in html:
        html += f'<script src="{get_relative_url("assets/mermaid.js", page.url)}"></script>'
    return html
