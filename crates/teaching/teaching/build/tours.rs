//! Compiles `examples/tours/` into three tables, so that the first load has only the titles.

use faultline_catalogue::words::rerun_if_changed;
use serde::Deserialize;
use std::fs;
use std::path::Path;

#[derive(Deserialize)]
struct List {
    tour: Vec<Tour>,
}

/// An entry of `tours.toml`, which explains the fields.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Tour {
    id: String,
    title: String,
    subtitle: String,
    group: String,
    playground: String,
    systems: Vec<String>,
    concepts: Vec<String>,
    stories: [String; 3],
    #[serde(default)]
    problems: Vec<String>,
    #[serde(default)]
    goals: Vec<String>,
    #[serde(default)]
    simplified: Vec<String>,
    #[serde(default)]
    reading: Vec<String>,
    #[serde(default)]
    former_chapters: Vec<usize>,
    graded_chapters: Option<usize>,
    #[serde(default)]
    guesses: Vec<String>,
    #[serde(skip)]
    scripts: Vec<String>,
    #[serde(skip)]
    story_titles: [String; 3],
}

/// Writes the tables of the repository at `root`. All have the tours in the same order.
pub(crate) fn write(root: &Path, out: &Path) {
    let tours = read(root);
    let write_table = |name: &str, row: fn(&Tour) -> String| {
        let source = format!("&[{}]", Vec::from_iter(tours.iter().map(row)).join(",\n"));
        fs::write(out.join(name), source).expect("cargo has created OUT_DIR");
    };
    write_table("tour_listings.rs", |Tour { id, title, subtitle, group, .. }| {
        let texts = format!("title: {title:?}, subtitle: {subtitle:?}, group: {group:?}");
        format!("Listing {{ id: {id:?}, {texts} }}")
    });
    write_table("tour_subjects.rs", |Tour { systems, concepts, .. }| {
        let lists = [("systems", &systems[..]), ("concepts", concepts)];
        format!("Subjects {{ {} }}", fields(&lists))
    });
    write_table("tours.rs", |tour| format!("&each::{}", static_name(tour)));
    let statics = tours.iter().map(|tour| {
        let Tour { id, playground, former_chapters, graded_chapters, .. } = tour;
        let lists = fields(&[
            ("stories", &tour.stories),
            ("story_titles", &tour.story_titles),
            ("problems", &tour.problems),
            ("goals", &tour.goals),
            ("simplified", &tour.simplified),
            ("reading", &tour.reading),
            ("guesses", &tour.guesses),
            ("scripts", &tour.scripts),
        ]);
        let former = format!("former_chapters: &{former_chapters:?}");
        let rest = format!("{former}, graded_chapters: {graded_chapters:?}, {lists}");
        let value = format!("Tour {{ id: {id:?}, playground: {playground:?}, {rest} }}");
        format!("/// The tour `{id}`.\npub static {}: Tour = {value};\n", static_name(tour))
    });
    fs::write(out.join("each_tour.rs"), statics.collect::<String>())
        .expect("cargo has created OUT_DIR");
}

fn static_name(tour: &Tour) -> String {
    format!("TOUR_{}", tour.id.replace('-', "_").to_uppercase())
}

fn fields(lists: &[(&str, &[String])]) -> String {
    Vec::from_iter(lists.iter().map(|(name, texts)| format!("{name}: &{texts:?}"))).join(", ")
}

fn read(root: &Path) -> Vec<Tour> {
    let folder = root.join("examples/tours");
    rerun_if_changed(&folder);
    let text = fs::read_to_string(folder.join("tours.toml")).expect("the repository has the list");
    let list: List = toml::from_str(&text).unwrap_or_else(|error| panic!("tours.toml: {error}"));
    let mut tours: Vec<Tour> = Vec::new();
    for tour in list.tour {
        assert!(tours.iter().all(|it| it.id != tour.id), "tours.toml has {} twice", tour.id);
        check_references(&tour, root);
        let scripts = scripts_in(&folder.join(&tour.id));
        assert!(!scripts.is_empty(), "the tour {} has no scripts", tour.id);
        for words in &tour.guesses {
            let is_asked = scripts.iter().any(|script| script.contains(words.as_str()));
            assert!(is_asked, "tours.toml: {} does not ask “{words}”", tour.id);
        }
        let story_titles = tour.stories.each_ref().map(|story| title_of(story, root));
        tours.push(Tour { scripts, story_titles, ..tour });
    }
    tours
}

fn check_references(tour: &Tour, root: &Path) {
    let require = |path: String| {
        assert!(root.join(&path).exists(), "tours.toml: {} needs {path}", tour.id);
    };
    for protocol in tour.systems.iter().chain([&tour.playground]) {
        require(format!("crates/protocols/src/{protocol}"));
    }
    for concept in &tour.concepts {
        require(format!("crates/teaching/concepts/texts/{concept}.toml"));
    }
    for story in &tour.stories {
        require(path_of(story));
    }
}

fn path_of(story: &str) -> String {
    format!("crates/protocols/src/{}.toml", story.replace('/', "/scenarios/"))
}

fn title_of(story: &str, root: &Path) -> String {
    let file = root.join(path_of(story));
    rerun_if_changed(&file);
    let text = fs::read_to_string(file).expect("the references are checked");
    let keys: toml::Table =
        toml::from_str(&text).unwrap_or_else(|error| panic!("{story}: {error}"));
    keys.get("title").and_then(toml::Value::as_str).unwrap_or_default().to_owned()
}

/// The scripts in a folder, in the order of their names.
fn scripts_in(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut files = Vec::from_iter(entries.map(|entry| entry.path()));
    files.retain(|file| file.extension().is_some_and(|it| it == "txt"));
    files.sort();
    files.iter().map(|file| fs::read_to_string(file).expect("the folder lists it")).collect()
}
