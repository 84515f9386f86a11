//! Hands edited stories, tours, messages and translations to the page without compiling them.
//!
//! They become JSON in `index.html`, which `web/src/browser/edits.rs` reads. The server checks
//! their syntax; what they mean is checked by the page, which has the simulator.

use super::changes::path_in_repo;
use anyhow::{Result, anyhow};
use faultline_catalogue::words;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

/// The contents of files, by their paths in the repository.
type Texts = BTreeMap<String, String>;

/// A kind of file that the page can take without being compiled.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind<'a> {
    Messages,
    Story,
    Script { tour: &'a str },
    Translations,
}

fn kind_of(path: &str) -> Option<Kind<'_>> {
    let (stem, extension) = path.rsplit_once('.')?;
    match (&Vec::from_iter(stem.split('/'))[..], extension) {
        (_, "ftl") => Some(Kind::Messages),
        (["crates", "protocols", "src", _, "scenarios", _], "toml") => Some(Kind::Story),
        (["examples", "tours", tour, _], "txt") => Some(Kind::Script { tour }),
        (["crates", "teaching", "languages", "texts", _, _], "po") => Some(Kind::Translations),
        _ => None,
    }
}

/// The texts in the program, and those in the checkout.
#[derive(Default)]
pub(super) struct Edits {
    compiled: Texts,
    current: Texts,
    /// The files that were saved since the server started. The page keeps checking them after they
    /// have been compiled in, so that a mistake stays in sight.
    saved: BTreeSet<String>,
}

impl Edits {
    /// Reads the texts among these files.
    pub(super) fn new(sources: &[PathBuf]) -> Self {
        let mut edits = Self::default();
        edits.take_from(&mut sources.to_vec());
        edits.saved.clear();
        edits
    }

    /// Notes that the program is being compiled from the current texts.
    pub(super) fn note_compilation(&mut self) {
        self.compiled.clone_from(&self.current);
    }

    /// Reads the texts among the changed files, and leaves the files that need a build.
    pub(super) fn take_from(&mut self, changed: &mut Vec<PathBuf>) {
        changed.retain(|file| {
            let path = path_in_repo(file);
            kind_of(&path).is_none() || !self.take(&path, fs::read_to_string(file).ok())
        });
    }

    /// Notes a file's new text, or its removal. Returns whether the page can show that as it is.
    fn take(&mut self, path: &str, text: Option<String>) -> bool {
        self.saved.insert(path.to_owned());
        match text {
            Some(text) => self.current.insert(path.to_owned(), text),
            None => self.current.remove(path),
        };
        match (kind_of(path), self.compiled.get(path).zip(self.current.get(path))) {
            (Some(Kind::Script { tour }), _) => !self.scripts_of(tour).is_empty(),
            // The program has tables of the ids of messages, and of the order of stories.
            (Some(Kind::Messages), Some((old, new))) => {
                let old = words::parse(old).unwrap_or_default();
                words::parse(new).ok().is_none_or(|new| new.keys().eq(old.keys()))
            }
            (Some(Kind::Story), Some((old, new))) => order_line(old) == order_line(new),
            (_, both) => both.is_some(),
        }
    }

    fn scripts_of(&self, tour: &str) -> Vec<&String> {
        let is_own = |(path, _): &(&String, _)| kind_of(path) == Some(Kind::Script { tour });
        self.current.iter().filter(is_own).map(|(_, text)| text).collect()
    }

    /// The element with all edits, or the first mistake in their syntax.
    pub(super) fn element(&self) -> Result<String> {
        // No text can end the element, and no minifier finds a space to remove.
        let json = self.to_json()?.to_string().replace('<', "\\u003c").replace(' ', "\\u0020");
        Ok(format!("<script type=\"application/json\" id=\"edits\">{json}</script>"))
    }

    fn to_json(&self) -> Result<Value> {
        let mut all = json!({ "stories": {}, "scripts": {}, "tours": {}, "translations": {} });
        let mut messages = Vec::new();
        for path in &self.saved {
            if let Some(Kind::Script { tour }) = kind_of(path) {
                all["tours"][tour] = json!(self.scripts_of(tour));
            }
            let Some((kind, text)) = kind_of(path).zip(self.current.get(path)) else { continue };
            let in_file = |error: String| anyhow!("{path}: {error}");
            match kind {
                Kind::Messages => messages.extend(self.reworded(path, text).map_err(in_file)?),
                Kind::Story => {
                    text.parse::<toml::Table>().map_err(|error| in_file(error.to_string()))?;
                    all["stories"][path] = json!(text);
                }
                Kind::Script { .. } => all["scripts"][path] = json!(text),
                Kind::Translations => all["translations"][path] = json!(text),
            }
        }
        all["messages"] = json!(messages);
        Ok(all)
    }

    /// The id, the compiled pattern and the new pattern of each message that differs.
    fn reworded(&self, path: &str, text: &str) -> Result<Vec<[String; 3]>, String> {
        let compiled = self.compiled.get(path).and_then(|old| words::parse(old).ok());
        let mut compiled = compiled.unwrap_or_default();
        let changed = words::parse(text)?.into_iter().filter_map(|(id, new)| {
            let old = compiled.remove(&id).filter(|old| *old != new)?;
            Some([id, old, new])
        });
        Ok(changed.collect())
    }
}

fn order_line(story: &str) -> Option<&str> {
    story.lines().take_while(|line| !line.starts_with('[')).find(|line| line.starts_with("order"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const MESSAGES: &str = "web/src/base/page.ftl";
    const STORY: &str = "crates/protocols/src/echo/scenarios/one.toml";
    const SCRIPT: &str = "examples/tours/echo/02.txt";

    fn compiled() -> Edits {
        let files = [(MESSAGES, "a = A\nb = B\n"), (STORY, "order = 1\n"), (SCRIPT, "second")];
        let current = Texts::from(files.map(|(path, text)| (path.to_owned(), text.to_owned())));
        Edits { compiled: current.clone(), current, saved: BTreeSet::new() }
    }

    #[test]
    fn only_a_change_of_the_programs_tables_needs_compiling() {
        for (path, text, is_shown) in [
            (MESSAGES, Some("b = Bee\na = A\n"), true),
            (MESSAGES, Some("a = A\nb = B\n  .new = C\n"), false),
            (STORY, Some("order = 1\ntitle = 'New'\n"), true),
            (STORY, Some("order = 2\n"), false),
            (STORY, None, false),
            ("crates/protocols/src/echo/scenarios/two.toml", Some(""), false),
            ("examples/tours/echo/01.txt", Some("first"), true),
            (SCRIPT, None, false),
        ] {
            assert_eq!(compiled().take(path, text.map(str::to_owned)), is_shown, "{path} {text:?}");
        }
    }

    #[test]
    fn the_page_gets_the_reworded_messages_and_the_whole_tour() {
        let mut edits = compiled();
        edits.take(MESSAGES, Some("a = A\nb = </script>\n".to_owned()));
        edits.take("examples/tours/echo/01.txt", Some("first".to_owned()));
        let all = edits.to_json().expect("both are right");
        assert_eq!(all["messages"], json!([["b", "B", "</script>"]]));
        assert_eq!(all["tours"], json!({ "echo": ["first", "second"] }));
        assert_eq!(edits.element().expect("both are right").matches("</script>").count(), 1);
        edits.note_compilation();
        assert_eq!(edits.to_json().expect("both are right")["messages"], json!([]));
    }

    #[test]
    fn a_mistake_in_the_syntax_is_named_with_its_file_and_line() {
        for (path, text) in [
            (MESSAGES, "a = A\nb = { $open\n\nc = C\n"),
            (MESSAGES, "a = A\nb = { node }\n"),
            (MESSAGES, "a = A\na = B\n"),
            (STORY, "order = 1\ntitle = New\n"),
        ] {
            let mut edits = compiled();
            assert!(edits.take(path, Some(text.to_owned())), "compiling would not help");
            let error = edits.element().expect_err(text).to_string();
            assert!(error.starts_with(path) && error.contains("line 2"), "{error}");
        }
    }
}
