//! Finds the scripts in HTML: those that `fences.js` and `children.js` in `packages/npm/src/` find
//! in the browser, and those in the Markdown of reveal.js.

use super::block::{Block, without_indentation};
use super::found::{Context, Found, Linked, UNNAMED, Unchecked, resembles_script};
use super::tree::{Node, Tree, is_among};
use super::{code_text, markdown};
use faultline_scenario::link;
use faultline_scenario::script::{is_diagram, is_script};

const PRE: &str = "pre marp-pre";
const LANGUAGE_ATTRIBUTES: &str = "data-language data-lang lang";

const NO_BLOCK: &str = "this looks like a script, but becomes no figure and is not checked; put it \
    into <pre class=\"faultline\">";
const UNRENDERED: &str =
    "the generator has not made a code block of this fence, so it is not checked";
const ACCIDENTAL_TAG: &str =
    "a browser takes the < in this line for a tag, and drops the text after it; write it as &lt;";

/// Adds the scripts of a text.
pub(super) fn search(html: &str, context: Context, found: &mut Found) {
    Search { context, found }.visit(Tree::of(html, context.lines_before).root());
}

struct Search<'a> {
    context: Context,
    found: &'a mut Found,
}

impl Search<'_> {
    fn visit(&mut self, node: Node<'_>) {
        let (line, count) = (node.entry().line, self.found.count());
        if node.is_text() {
            self.read_text(node);
        } else if node.is("base") && self.found.base.is_none() {
            self.found.base = node.attribute("href").map(str::to_owned);
        } else if node.is("fault-line") {
            self.read_element(node);
        } else if node.attribute("data-markdown").is_some() {
            self.read_slides(node);
        } else if node.is(PRE) {
            self.read_pre(node);
        } else if is_named(node) && node.descendants().any(|it| it.is(PRE)) {
            self.read_wrapper(node);
        } else {
            node.children().for_each(|child| self.visit(child));
            if self.found.count() == count && is_misplaced_script(node) {
                self.found.skip(line, NO_BLOCK);
            }
        }
    }

    fn read_text(&mut self, node: Node<'_>) {
        let (text, line) = (&node.entry().text, node.entry().line);
        if node.parent().is_some_and(|parent| parent.is("code")) {
            // Markdown that knows no fences takes their backticks for those of inline code.
            let code = text.trim_start().strip_prefix("faultline");
            if code.is_some_and(|code| code.starts_with('\n') || resembles_script(code)) {
                self.found.skip(line, UNRENDERED);
            }
            return;
        }
        for (line, _) in (line..).zip(text.lines()).filter(|(_, it)| markdown::opens_block(it)) {
            self.found.skip(line, UNRENDERED);
        }
    }

    fn read_pre(&mut self, pre: Node<'_>) {
        let all = || [pre].into_iter().chain(pre.descendants());
        if let Some(named) = all().find(|node| is_named(*node)) {
            self.read_block(named, named.ancestors().find(|it| it.is(PRE)).unwrap_or(pre));
        } else if all().any(mentions_name) {
            self.found.skip(pre.entry().line, NO_BLOCK);
        } else if resembles_script(&code_text::of(pre).0) {
            self.found.skip(pre.entry().line, UNNAMED);
        }
    }

    /// Line numbers may have a `pre` of their own, before that of the code.
    fn read_wrapper(&mut self, named: Node<'_>) {
        let is_innermost = |pre: &Node<'_>| pre.is(PRE) && !pre.descendants().any(|it| it.is(PRE));
        let all = Vec::from_iter(named.descendants().filter(is_innermost));
        let Some((last, others)) = all.split_last() else { return };
        for other in others.iter().filter(|pre| is_script(&code_text::of(**pre).0)) {
            let cause =
                "only the last block in an element that is named faultline becomes a figure";
            self.found.skip(other.entry().line, cause);
        }
        self.read_block(named, *last);
    }

    fn read_block(&mut self, named: Node<'_>, pre: Node<'_>) {
        let (text, line) = code_text::of(pre);
        if named.ancestors().skip(1).any(|it| it.attribute("contenteditable").is_some()) {
            self.found.skip(line, "this block can be edited, so it becomes no figure");
        } else if let Some(line) = code_text::accidental_tag(pre) {
            let cause = ACCIDENTAL_TAG.to_owned();
            self.found.unchecked.push(Unchecked { line, cause, is_error: true });
        } else if text.is_empty() {
            self.found.skip(line, "this block is empty");
        } else {
            self.add(named, Block::new(&text, line, self.language(named)));
        }
    }

    fn read_element(&mut self, element: Node<'_>) {
        let given = |name| element.attribute(name).map(str::trim).filter(|it| !it.is_empty());
        let (line, language) = (element.entry().line, given("lang").map_or("en", shipped_language));
        let mut scripts = element.children().filter(|child| is_script_tag(*child));
        if let Some(tag) = scripts.next() {
            // Text on the line of the opening tag has no indentation of its own.
            let text = tag.text();
            let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
            let script = format!("{}\n{}", first.trim_start(), without_indentation(rest));
            let script = script.replace("<\\/", "</").replace("<\\!", "<!");
            self.add(element, Block::new(&script, tag.entry().content_line, language));
            scripts.for_each(|spare| self.found.skip(spare.entry().line, NO_BLOCK));
        } else if let Some(url) = given("src") {
            self.found.linked.push(Linked { url: url.into(), line, language, has_slides: false });
        } else if let Some(link) = given("link") {
            // Other links lead to courses, tours and concepts.
            let key = link.split_once('#').map_or(link, |(_, fragment)| fragment).split('=').next();
            if key.is_some_and(|key| is_among(key, "p s1 script")) {
                self.read_link(link, line);
            }
        } else if let Some(story) = given("story") {
            self.read_link(&format!("p={}", story.replacen('/', "&scene=", 1)), line);
        } else if given("concept").is_none() && is_script(&element.text()) {
            self.found.skip(line, NO_BLOCK);
        }
        if !element.entry().is_closed {
            self.found.skip(line, "this element lacks </fault-line>, so it hides what follows it");
            let hidden = element.children().filter(|child| !is_script_tag(*child));
            hidden.for_each(|child| self.visit(child));
        }
    }

    fn read_link(&mut self, link: &str, line: usize) {
        match link::decode(link) {
            Ok(scenario) => self.found.blocks.extend(Block::of_scenario(&scenario, line)),
            Err(error) => self.found.skip(line, format!("this element cannot be opened: {error}")),
        }
    }

    fn read_slides(&mut self, slides: Node<'_>) {
        let (line, language) = (slides.entry().content_line, self.language(slides));
        if let Some(url) = slides.attribute("data-markdown").filter(|url| !url.is_empty()) {
            self.found.linked.push(Linked { url: url.into(), line, language, has_slides: true });
        } else if slides.descendants().any(|it| it.is(PRE) || it.is("fault-line")) {
            // It has been rendered already.
            slides.children().for_each(|child| self.visit(child));
        } else {
            let context = self.context.nested(line, language);
            markdown::search_nested(&slides.text(), line, context, self.found);
        }
    }

    /// A page may copy a template as it is, or fill it in first.
    fn add(&mut self, node: Node<'_>, block: Block) {
        let text = &block.script;
        let is_complete = || (is_script(text) || is_diagram(text)) && !text.contains("{{");
        if node.ancestors().any(|it| it.is("template")) && !is_complete() {
            self.found.skip(block.line, "this block is in a <template>, so it is not checked");
        } else {
            self.found.blocks.push(block);
        }
    }

    fn language(&self, node: Node<'_>) -> &'static str {
        let mut tags = node.ancestors().filter_map(|it| it.attribute("lang"));
        tags.find(|tag| !is_among(tag, "faultline")).map_or(self.context.language, shipped_language)
    }
}

/// The generators put the name on the code, on its `pre`, or on a wrapper around both.
fn is_named(node: Node<'_>) -> bool {
    let has_language = || LANGUAGE_ATTRIBUTES.split(' ').any(|name| node.has(name, "faultline"));
    node.has_class("language-faultline lang-faultline highlight-faultline")
        || (node.is(PRE) || node.is("code")) && (node.has_class("faultline") || has_language())
}

/// Whether it is named in a way that the page does not know, as in `class="src src-faultline"`.
fn mentions_name(node: Node<'_>) -> bool {
    node.entry().attributes.iter().any(|(name, value)| {
        let mut words = value.split(|letter: char| !letter.is_alphanumeric());
        (is_among(name, "class type") || name.contains("lang"))
            && words.any(|word| is_among(word, "faultline"))
    })
}

fn is_script_tag(node: Node<'_>) -> bool {
    node.is("script") && node.has("type", "text/faultline")
}

fn is_misplaced_script(node: Node<'_>) -> bool {
    let has_script = || {
        let (text, _) = code_text::of(node);
        is_script(&text) || is_diagram(&text) || is_named(node) && text.contains('\n')
    };
    is_script_tag(node) || (mentions_name(node) || node.is("faultline")) && has_script()
}

fn shipped_language(tag: &str) -> &'static str {
    let language = tag.split('-').next().unwrap_or_default();
    ["es", "zh"].into_iter().find(|it| it.eq_ignore_ascii_case(language)).unwrap_or("en")
}
