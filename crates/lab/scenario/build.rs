//! Compiles the texts and the library at build time, so that the page needs no parser for them.

#[expect(unreachable_pub, reason = "the library exports these digests")]
#[path = "src/sources/outline.rs"]
mod outline;
#[path = "build/listings.rs"]
mod listings;
#[path = "build/playgrounds.rs"]
mod playgrounds;
#[path = "build/released_stories.rs"]
mod released_stories;
#[path = "build/scripts.rs"]
mod scripts;

use faultline_catalogue::{Catalogue, Entry, words, write_output};
use std::path::{Path, PathBuf};
use std::{env, fs};
use words::rerun_if_changed;

/// The protocols outside the catalogue, whose runs need more than knobs: the id of each, and its
/// folder with `en.ftl` and `scenarios/`. Its entry is `guests::ID::entry::PROTOCOL`.
const GUESTS: [(&str, &str); 3] = [
    ("code", "../../programs/code/src"),
    ("recording", "src/guests/recording"),
    ("diagram", "src/guests/diagram"),
];

fn main() {
    let here = PathBuf::from(env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"));
    let write = |name: &str, source: String| write_output(name, &source);
    let protocols = here.join("../../protocols/src");
    let library = Catalogue::for_build_script(&here.join("../../protocols"));
    let ids: Vec<String> = library.selected().map(|entry| entry.id.clone()).collect();
    let words_of = |id: &String| protocols.join(id).join("en.ftl");
    // The library shows the titles of all protocols, also of those that are not loaded.
    let is_title = |id: &str| id.ends_with("-title") && !id.contains("-title-");
    let mut messages = words::read(&ids.iter().map(words_of).collect::<Vec<_>>(), is_title);
    let of_lab =
        ["src/catalogue/words", "../../drawing/picture"].map(|it| here.join(it).join("en.ftl"));
    messages.extend(words::read(&of_lab, |_| true));
    for (id, folder) in GUESTS {
        let file = [here.join(folder).join("en.ftl")];
        messages.extend(words::read(&file, is_title));
        write(&format!("{id}.txt"), words::write(&words::read(&file, |_| true)));
    }
    write("words.txt", words::write(&messages));
    for id in &ids {
        let mut messages = words::read(&[words_of(id)], |_| true);
        if *id == ids[0] {
            write("first_load.txt", words::write(&messages));
        }
        let later = [playgrounds::TEXTS, "presentation/reasons.ftl"];
        messages.extend(words::read(&later.map(|file| protocols.join(id).join(file)), |_| true));
        write(&format!("{id}.txt"), words::write(&messages));
    }
    let former = words::read(&[here.join("src/scenario/migrations/former_wordings.ftl")], |_| true);
    for id in ids.iter().map(String::as_str).chain(GUESTS.map(|(id, _)| id)) {
        let mut own = former.clone();
        own.retain(|key, _| key.starts_with(&format!("{id}-")) || key.starts_with("picture-"));
        write(&format!("former_{id}.txt"), words::write(&own));
    }
    words::compile("feedback.txt", &[here.join("src/sources/script/feedback.ftl")]);
    let goals = |entry: &Entry| playgrounds::goals(&entry.id, &protocols.join(&entry.id));
    write("goals.txt", library.entries().iter().map(goals).collect());
    write("guidance.txt", ids.iter().map(|id| playgrounds::guidance(id, &protocols)).collect());
    write("journals.txt", ids.iter().map(|id| playgrounds::journal(id, &protocols)).collect());
    write("starts.txt", playgrounds::newest_starts(library.entries(), &protocols));
    // Only the page loads its protocols in chunks; every other program has them all.
    let in_chunks = env::var("CARGO_FEATURE_CHUNKS").is_ok();
    write("catalogue.rs", catalogue(&ids, &here, in_chunks));
    write("titles.txt", ids.iter().map(|id| titles(id, *id == ids[0], &protocols)).collect());
    write("summaries.txt", ids.iter().map(|id| summaries(id, &protocols)).collect());
    write("takeaways.txt", ids.iter().map(|id| takeaways(id, &protocols)).collect());
    // A course is read without its protocols, also in a build that lacks them.
    write("points.txt", library.entries().iter().map(|it| points(&it.id, &protocols)).collect());
    write("exercises.txt", exercises(&here.join("../../programs/code/src/exercises")));
    scripts::write(&ids, &here, write);
    listings::write(&library, &protocols, write);
    write("unlisted.txt", ids.iter().map(|id| unlisted(id, &protocols)).collect());
    let solved = |entry: &Entry| Some(format!("{}\t{}\n", entry.id, entry.problem.as_ref()?));
    write("problems.txt", library.selected().filter_map(solved).collect());
    write("aliases.txt", library.selected().map(aliases).collect());
    let swarms = library.entries().iter().filter(|entry| entry.swarm);
    let swarms: Vec<&str> = swarms.map(|entry| entry.id.as_str()).collect();
    write("swarm_protocols.rs", format!("&{swarms:?}"));
}

/// A line for each alias: its name and its protocol, and for a variant its story and its knobs.
fn aliases(Entry { id, aliases, variant_knobs, .. }: &Entry) -> String {
    let line = |(name, story): &(String, Option<String>)| match story {
        Some(story) => format!("{name} {id} {story} {}\n", variant_knobs.join(" ")),
        None => format!("{name} {id}\n"),
    };
    aliases.iter().map(line).collect()
}

/// The source of the catalogue: for each protocol the statics with all that belongs to it, and an
/// entry that refers to them. In chunks, only the first protocol is referred to, with the text of
/// its first scenario. Everything else is returned by functions that load the chunk in which it is.
fn catalogue(ids: &[String], here: &Path, in_chunks: bool) -> String {
    let (mut statics, mut entries, mut arms) = (String::new(), String::new(), String::new());
    let listed = ids.iter().map(|id| (id.as_str(), here.join("../../protocols/src").join(id)));
    for (id, folder) in listed.chain(GUESTS.map(|(id, folder)| (id, here.join(folder)))) {
        let is_guest = GUESTS.iter().any(|guest| guest.0 == id);
        let mut scenarios = scenarios(&folder.join("scenarios"));
        if in_chunks {
            // The page has no use for expectations.
            scenarios.iter_mut().for_each(|scenario| drop(scenario.text.remove("expect")));
        }
        let name = id.to_uppercase();
        let this = format!("faultline_protocols::{id}::ThisProtocol");
        statics += &match is_guest {
            true => format!("use crate::guests::{id}::entry::PROTOCOL as {name}_PROTOCOL;\n"),
            false => format!(
                "static {name}_PROTOCOL: ProtocolEntry = \
                 ProtocolEntry::of::<{this}>(faultline_worlds::{id});\n"
            ),
        };
        statics += &message_table(&name, id);
        statics += &message_table(&format!("{name}_FORMER"), &format!("former_{id}"));
        let later = (!is_guest).then(|| later_fields(&this, &folder));
        statics += &bundle(&name, &name, &scenario_texts(id, &scenarios, usize::MAX), later);
        let included = match in_chunks {
            false => format!("Some(&{name})"),
            true if id == ids[0] => {
                statics += &message_table("FIRST", "first_load");
                statics += &bundle("FIRST", &name, &scenario_texts(id, &scenarios, 1), None);
                statics += &format!(
                    "static FIRST_PLAYGROUND: ProtocolBundle = \
                     ProtocolBundle {{ words: &{name}_WORDS, narrator: {name}.narrator, \
                     starts: {name}.starts, ..FIRST }};\n"
                );
                statics += &chunk("first_playground", "FIRST_PLAYGROUND");
                "Some(&FIRST)".to_owned()
            }
            true => "None".to_owned(),
        };
        let first = scenarios.first().map_or("None".to_owned(), |first| {
            format!("Some(({:?}, {:?}))", first.id, text_of(&first.text, "title"))
        });
        entries += &format!("LoadableProtocol::new({id:?}, {first}, {included}),\n");
        if in_chunks {
            statics += &chunk(id, &name);
            arms += &format!("{id:?} => {id}().await.ok(),\n");
        } else {
            arms += &format!("{id:?} => Some(&{name}),\n");
        }
    }
    let (listed, count) = (ids.len(), ids.len() + GUESTS.len());
    format!(
        "{statics}static CATALOGUE: [LoadableProtocol; {count}] = [\n{entries}];\n\
         const LISTED: usize = {listed};\n\
         async fn fetch(protocol: &str) -> Option<&'static ProtocolBundle> {{\n\
         match protocol {{\n{arms}_ => None,\n}}\n}}\n"
    )
}

/// The source of the function that loads the chunk with a bundle.
fn chunk(name: &str, bundle: &str) -> String {
    format!(
        "#[wasm_split_helpers::wasm_split({name}, fallible)]\n\
         fn {name}() -> Result<&'static ProtocolBundle, SplitLoaderError> {{ Ok(&{bundle}) }}\n"
    )
}

/// The source of the static `NAME_WORDS`, which has the messages of a compiled text.
fn message_table(name: &str, file: &str) -> String {
    format!(
        "static {name}_WORDS: LazyLock<MessageTable> = \
         LazyLock::new(|| table(include_str!(concat!(env!(\"OUT_DIR\"), \"/{file}.txt\"))));\n"
    )
}

/// The source of the fields of a bundle that guests and the first load of the page do without.
fn later_fields(protocol_type: &str, folder: &Path) -> String {
    let starts = playgrounds::starts(folder);
    format!("narrator: Some(faultline_sim::Narrator::of::<{protocol_type}>()), starts: &{starts:?}")
}

/// The source of a static with what belongs to a protocol.
fn bundle(name: &str, protocol: &str, scenarios: &str, later: Option<String>) -> String {
    let without = "narrator: None, starts: &[]";
    let later = later.as_deref().unwrap_or(without);
    format!(
        "static {name}: ProtocolBundle = ProtocolBundle {{ protocol: &{protocol}_PROTOCOL, \
         words: &{name}_WORDS, former_words: &{protocol}_FORMER_WORDS, \
         {later}, scenarios: &[{scenarios}] }};\n"
    )
}

/// The titles of a protocol's scenarios as the library has them: one text for all protocols, which
/// the page loads with the dialogs. A line has the protocol, the id, whether a reader is led to the
/// scenario, the title, and for the first protocol the summary, which the first load lacks.
fn titles(protocol: &str, is_first: bool, protocols: &Path) -> String {
    let line = |ScenarioFile { id, in_path, text, .. }: &ScenarioFile| {
        let summary = if is_first { text_of(text, "summary") } else { "" }.replace('\n', " ");
        format!("{protocol}\t{id}\t{in_path}\t{}\t{summary}\n", text_of(text, "title"))
    };
    scenarios(&protocols.join(protocol).join("scenarios")).iter().map(line).collect()
}

/// The same for their summaries: a line has the protocol, the id and the summary.
fn summaries(protocol: &str, protocols: &Path) -> String {
    let line = |ScenarioFile { id, text, .. }: &ScenarioFile| {
        format!("{protocol}\t{id}\t{}\n", text_of(text, "summary").replace('\n', " "))
    };
    scenarios(&protocols.join(protocol).join("scenarios")).iter().map(line).collect()
}

/// What they teach, for searching: a line has the full id, and then the questions with their
/// explanations, the steps with a formula, and the last step.
fn takeaways(protocol: &str, protocols: &Path) -> String {
    let line = |ScenarioFile { id, text, .. }: &ScenarioFile| {
        let steps = text.get("steps").and_then(|it| it.as_array()).map_or(&[][..], Vec::as_slice);
        let questions = steps.iter().filter_map(|step| step.get("question"));
        let asked = questions.flat_map(|question| [question.get("text"), question.get("because")]);
        let mut texts = steps.iter().map(|step| step.get("text"));
        let last = texts.next_back();
        let formulas =
            texts.filter(|it| it.and_then(|it| it.as_str()).is_some_and(|it| it.contains(" + ")));
        let parts = asked.chain(formulas).chain(last);
        let parts: Vec<&str> = parts.filter_map(|part| part?.as_str()).collect();
        format!("{protocol}/{id}\t{}\n", parts.join(" ").replace('\n', " "))
    };
    scenarios(&protocols.join(protocol).join("scenarios")).iter().map(line).collect()
}

/// What courses know of them: a line has the name, the title, the digests of the questions, those
/// of the tasks, each with `@` and its start, and those of the released editions.
fn points(protocol: &str, protocols: &Path) -> String {
    let line = |ScenarioFile { id, text, .. }: &ScenarioFile| {
        let json = serde_json::to_value(text).expect("a table of TOML can be written as JSON");
        let outline::Outline { questions, tasks } = outline::Outline::of(&json);
        let tasks: Vec<String> = tasks.iter().map(|(id, start)| format!("{id}@{start}")).collect();
        let (questions, tasks) = (questions.join(" "), tasks.join(" "));
        let editions = released_stories::editions(protocol, id);
        let editions = editions.iter().map(|it| it.digest).collect::<Vec<_>>().join(" ");
        format!("{protocol}/{id}\t{}\t{questions}\t{tasks}\t{editions}\n", text_of(text, "title"))
    };
    scenarios(&protocols.join(protocol).join("scenarios")).iter().map(line).collect()
}

/// A line for each exercise, with its name and its file as JSON.
fn exercises(folder: &Path) -> String {
    let line = |ScenarioFile { id, text, .. }: &ScenarioFile| {
        let json = serde_json::to_string(text).expect("a table of TOML can be written as JSON");
        format!("{id}\t{json}\n")
    };
    scenarios(folder).iter().map(line).collect()
}

/// A line with the full id of each scenario that is not listed.
fn unlisted(protocol: &str, protocols: &Path) -> String {
    let all = scenarios(&protocols.join(protocol).join("scenarios"));
    all.iter().filter(|it| !it.is_listed).map(|it| format!("{protocol}/{}\n", it.id)).collect()
}

/// The source of the list of scenarios, with the JSON, the summary and the former titles of the
/// first `count`.
fn scenario_texts(protocol: &str, scenarios: &[ScenarioFile], count: usize) -> String {
    let entry = |(place, ScenarioFile { id, in_path, is_listed, text }): (usize, &ScenarioFile)| {
        let json = if place < count {
            serde_json::to_string(text).expect("a table of TOML can be written as JSON")
        } else {
            String::new()
        };
        let title = text_of(text, "title");
        let editions = released_stories::editions(protocol, id);
        let titles = editions.iter().map(|edition| edition.title);
        let former_titles: Vec<&str> = titles.filter(|it| place < count && *it != title).collect();
        format!(
            "BundledScenario {{ id: {id:?}, in_path: {in_path}, is_listed: {is_listed}, \
             title: {title:?}, summary: {:?}, json: {json:?}, \
             former_titles: &{former_titles:?} }},",
            if place < count { text_of(text, "summary") } else { "" },
        )
    };
    scenarios.iter().enumerate().map(entry).collect()
}

fn text_of<'a>(scenario: &'a toml::Table, key: &str) -> &'a str {
    scenario.get(key).and_then(|text| text.as_str()).unwrap_or("")
}

/// From this `order` on, scenarios are not in the path of stories that a reader is led through.
const ORDER_OUTSIDE_PATH: i64 = 100;
/// From this `order` on, they are not listed, and open only by their ids.
const ORDER_UNLISTED: i64 = 1_000;

/// A scenario of the library.
struct ScenarioFile {
    id: String,
    /// Whether a reader is led to it from the story before.
    in_path: bool,
    is_listed: bool,
    text: toml::Table,
}

/// The scenarios in a folder, in the order of the library.
fn scenarios(folder: &Path) -> Vec<ScenarioFile> {
    // Cargo takes a missing folder for one that has always changed.
    if folder.exists() {
        rerun_if_changed(folder);
    }
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "toml"));
    files.sort();
    let mut library: Vec<(i64, String, toml::Table)> = Vec::new();
    for file in files {
        rerun_if_changed(&file);
        let text = fs::read_to_string(&file).expect("the folder lists it");
        let mut value: toml::Table =
            toml::from_str(&text).unwrap_or_else(|error| panic!("{file:?}: {error}"));
        // `order` is the place in the library, and no key of a scenario.
        let order = value.remove("order").and_then(|order| order.as_integer());
        let name = file.file_stem().expect("a file has a name").to_string_lossy().into_owned();
        library.push((order.unwrap_or(i64::MAX), name, value));
    }
    library.sort_by_key(|(order, ..)| *order);
    let file = |(order, id, text)| ScenarioFile {
        id,
        in_path: order < ORDER_OUTSIDE_PATH,
        is_listed: !(ORDER_UNLISTED..i64::MAX).contains(&order),
        text,
    };
    library.into_iter().map(file).collect()
}
