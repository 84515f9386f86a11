//! Finds every English text that can be translated, and says in which PO file it belongs.

use crate::po::Entry;
use crate::script_prose::{self, Prose};
use crate::{message_format, prose, words};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The texts so far.
#[derive(Default)]
struct Collection {
    entries: Vec<Entry>,
    /// A text that is not a message is translated once, wherever it stands.
    seen: BTreeSet<String>,
}

/// All texts of the repository at `root`. The comment of each is the name of its PO file.
pub(crate) fn collect(root: &Path) -> Vec<Entry> {
    let mut all = Collection::default();
    all.add_messages("page", &fluent_files(&root.join("web/src")));
    let of_lab = ["crates/lab", "crates/drawing/picture", "crates/programs/code/src"];
    let of_lab: Vec<_> =
        of_lab.iter().flat_map(|folder| fluent_files(&root.join(folder))).collect();
    all.add_messages("lab", &of_lab);
    all.add_messages("ask", &fluent_files(&root.join("crates/teaching/ask/src")));
    all.add_messages("problems", &fluent_files(&root.join("crates/teaching/teaching/src")));
    let mut protocols = paths_in(&root.join("crates/protocols/src"));
    protocols.retain(|folder| folder.join("en.ftl").is_file());
    for folder in &protocols {
        all.add_messages(&stem(folder), &fluent_files(folder));
    }
    all.add_file("course", "course", &root.join("examples/course.toml"));
    all.add_file("course", "semester", &root.join("examples/semester.toml"));
    for folder in &protocols {
        all.add_stories(folder);
    }
    for folder in ["crates/programs/code/src/exercises", "crates/programs/code/src/scenarios"] {
        for file in files_in(&root.join(folder), "toml") {
            all.add_file("exercises", &format!("{}/{}", stem(folder.as_ref()), stem(&file)), &file);
        }
    }
    for folder in paths_in(&root.join("crates/lab/scenario/src/guests")) {
        for file in files_in(&folder.join("scenarios"), "toml") {
            all.add_file("lab", &format!("{}/{}", stem(&folder), stem(&file)), &file);
        }
    }
    all.add_concepts(&root.join("crates/teaching/concepts"));
    all.add_tours(&root.join("examples/tours"));
    all.entries
}

impl Collection {
    fn add_messages(&mut self, part: &str, files: &[PathBuf]) {
        // The attribute `.concept` is an id.
        let is_text = |it: &(String, String)| part == "page" || !it.0.ends_with("-concept");
        for (id, pattern) in words::read(files, |_| true).into_iter().filter(is_text) {
            self.entries.push(Entry::new(part, &id, &message_format::from_pattern(&pattern)));
        }
    }

    fn add_text(&mut self, part: &str, context: &str, text: &str) {
        if prose::has_words(text) && self.seen.insert(text.trim().to_owned()) {
            self.entries.push(Entry::new(part, context, text.trim()));
        }
    }

    fn add_file(&mut self, part: &str, name: &str, file: &Path) {
        prose::visit(&mut read_toml(file), name, &mut |place, text| {
            self.add_text(part, place, text);
        });
    }

    /// The titles and summaries of all stories are one part, because the library lists them.
    fn add_stories(&mut self, protocol: &Path) {
        let id = stem(protocol);
        self.add_file(
            "library",
            &format!("{id}/playground"),
            &protocol.join("presentation/playground.toml"),
        );
        let listing = protocol.join("presentation/listing.toml");
        self.add_file("library", &format!("{id}/listing"), &listing);
        for file in files_in(&protocol.join("scenarios"), "toml") {
            let name = format!("{id}/{}", stem(&file));
            prose::visit(&mut read_toml(&file), &name, &mut |place, text| match matches!(
                &place[name.len()..],
                ".title" | ".summary"
            ) {
                true => self.add_text("library", place, text),
                false => self.add_text(&format!("stories-{id}"), place, text),
            });
        }
    }

    fn add_tours(&mut self, folder: &Path) {
        words::rerun_if_changed(folder);
        let list = read_toml(&folder.join("tours.toml"));
        for tour in list["tour"].as_array().into_iter().flatten() {
            let field = |key: &str| tour[key].as_str().unwrap_or_default();
            for key in ["group", "title", "subtitle"] {
                self.add_text("tours", &format!("{}.{key}", field("id")), field(key));
            }
            for key in ["goals", "simplified"] {
                let texts = tour.get(key).and_then(|it| it.as_array()).into_iter().flatten();
                for (number, text) in (1_usize..).zip(texts.filter_map(|it| it.as_str())) {
                    self.add_text("tours", &format!("{}.{key}.{number}", field("id")), text);
                }
            }
        }
        for tour in paths_in(folder) {
            for file in files_in(&tour, "txt") {
                let script = fs::read_to_string(&file).expect("the folder lists it");
                let texts = script.lines().filter_map(text_of_line).chain(node_names(&script));
                for (number, text) in (1_usize..).zip(texts) {
                    self.add_text(
                        "tours",
                        &format!("{}/{}.{number}", stem(&tour), stem(&file)),
                        text,
                    );
                }
            }
        }
    }

    /// The glossary is one part, because every story uses it.
    fn add_concepts(&mut self, folder: &Path) {
        self.add_file("glossary", "map", &folder.join("regions.toml"));
        words::rerun_if_changed(&folder.join("texts"));
        for file in files_in(&folder.join("texts"), "toml") {
            let name = stem(&file);
            prose::visit(&mut read_toml(&file), &name, &mut |place, text| {
                let key = place[name.len()..].split('.').nth(1).unwrap_or_default();
                let is_entry = matches!(key, "title" | "sentence" | "words" | "terms");
                self.add_text(if is_entry { "glossary" } else { "concepts" }, place, text);
            });
        }
        for file in files_in(&folder.join("figures"), "toml") {
            self.add_file("concepts", &format!("{}.figure", stem(&file)), &file);
        }
        self.add_drawings("concepts", &folder.join("figures"));
        self.add_drawings("glossary", &folder.join("regions"));
    }

    fn add_drawings(&mut self, part: &str, folder: &Path) {
        words::rerun_if_changed(folder);
        for file in files_in(folder, "svg") {
            let mut svg = fs::read_to_string(&file).expect("the folder lists it");
            prose::visit_drawing(
                &mut svg,
                &format!("{}.drawing", stem(&file)),
                &mut |place, text| {
                    self.add_text(part, place, text);
                },
            );
        }
    }
}

/// What a reader sees of a line of a tour's script.
fn text_of_line(line: &str) -> Option<&str> {
    if let Some(pointed) = script_prose::text_after(line.trim(), "point at") {
        return pointed.split_once(':').map(|(_, callout)| callout.trim());
    }
    match script_prose::read(line.trim())? {
        (Prose::Answer, answer) => Some(script_prose::split_answer(answer).0),
        (_, text) => Some(text),
    }
}

/// The names in a script's first line that need a translation: the quoted and the capitalised ones.
fn node_names(script: &str) -> Vec<&str> {
    let first = script.lines().find(|line| !line.starts_with('#')).unwrap_or_default();
    let unquoted = first.split('"').step_by(2).flat_map(|part| part.split([' ', ',']));
    let capitalised = unquoted.filter(|word| word.starts_with(char::is_uppercase));
    first.split('"').skip(1).step_by(2).chain(capitalised).collect()
}

fn read_toml(file: &Path) -> Value {
    words::rerun_if_changed(file);
    let text = fs::read_to_string(file).unwrap_or_default();
    toml::from_str(&text).unwrap_or_else(|error| panic!("{file:?}: {error}"))
}

/// The Fluent files in a folder and below it. Former wordings are never shown.
fn fluent_files(folder: &Path) -> Vec<PathBuf> {
    let mut files = files_in(folder, "ftl");
    files.retain(|file| stem(file) != "former_wordings");
    files.extend(paths_in(folder).iter().flat_map(|inner| fluent_files(inner)));
    files
}

/// What is in a folder, in the order of the names; nothing if it is not a folder.
pub(crate) fn paths_in(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

pub(crate) fn files_in(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut files = paths_in(folder);
    files.retain(|file| file.extension().is_some_and(|it| it == extension));
    files
}

pub(crate) fn stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}
