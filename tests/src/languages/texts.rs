//! What is translated, and how it is shown.

use crate::support::in_language::in_language;
use crate::support::random_commands::open;
use faultline_kernel::{Span, Time};
use faultline_lab::drawing::Theme;
use faultline_lab::film::{Film, FilmPart, FilmProgress};
use faultline_lab::handout::Handout;
use faultline_languages::po::Entry;
use faultline_languages::{CHINESE, Pack, SPANISH, compile, english, message_format, story};
use faultline_scenario::words::{self, Language};
use faultline_scenario::{library_scenario, markup};
use faultline_session::describe;
use faultline_session::results::story_result;
use faultline_teaching::course::{Item, ready_courses};
use std::collections::BTreeMap;

fn packs() -> [Pack<'static>; 2] {
    [SPANISH, CHINESE].map(|text| Pack::read(text).expect("it is a pack"))
}

fn translation<'a>(pack: &'a Pack<'_>, entry: &Entry) -> Option<&'a str> {
    if !entry.is_message() {
        return pack.text(&entry.english);
    }
    let message = message_format::read(&entry.english);
    pack.message(&entry.context, &message.expect(&entry.context).pattern)
}

/// The group of the texts that are promised in each language, if this is one.
fn promised_group(entry: &Entry, course: &[String]) -> Option<&'static str> {
    let owner = entry.context.split('.').next().unwrap_or_default();
    match entry.part.as_str() {
        "page" => Some("the page"),
        "problems" => Some("problems"),
        "stories-raft" | "stories-paxos" | "stories-rumour" => Some("stories"),
        "stories-onion" | "stories-websearch" | "stories-video" | "stories-game"
        | "stories-telephone" | "stories-canbus" => Some("stories"),
        _ if entry.is_message() => Some("protocols"),
        _ if course.iter().any(|key| key == owner) => Some("the course"),
        part if part == "concepts" || part.starts_with("stories-") => None,
        _ => Some("titles and the glossary"),
    }
}

/// An author need not know Chinese to reword a text, so a few may be waiting for a translator.
#[test]
fn nineteen_of_twenty_promised_texts_have_a_current_translation() {
    let course = ready_courses().remove(0);
    let name = |item: &Item| item.concept_id().unwrap_or(item.key()).to_owned();
    let course: Vec<String> = course.items().iter().map(name).collect();
    let all = english::all();
    for pack in packs() {
        let mut groups: BTreeMap<&str, (usize, Vec<&str>)> = BTreeMap::new();
        for entry in &all {
            let Some(group) = promised_group(entry, &course) else { continue };
            let (count, missing) = groups.entry(group).or_default();
            *count += 1;
            missing.extend(translation(&pack, entry).is_none().then_some(&*entry.context));
        }
        assert_eq!(groups.len(), 6);
        for (group, (count, missing)) in groups {
            println!("{} {group}: {} of {count} missing", pack.tag(), missing.len());
            assert!(missing.len() * 20 <= count, "{}, {group}: {missing:?}", pack.tag());
        }
    }
}

#[test]
fn no_translation_shows_the_marks_of_emphasis_or_code() {
    let marks = |text: &str| markup::plain(text).matches(['*', '`']).count();
    for pack in packs() {
        for entry in english::all().iter().filter(|it| it.part.starts_with("stories-")) {
            let text = translation(&pack, entry).unwrap_or_default();
            assert!(marks(text) <= marks(&entry.english), "{}: {text}", entry.context);
        }
    }
}

#[test]
fn terms_that_are_easily_confused_keep_their_own_translations() {
    let [spanish, chinese] = packs();
    for entry in english::all() {
        let english = entry.english.to_lowercase();
        let says = |pack, word| translation(pack, &entry).map(|text| text.contains(word));
        for (term, in_spanish, in_chinese) in [
            ("wall clock", "de pared", "墙上时钟"),
            ("last write wins", "ana la última escritura", "最后写入者胜出"),
        ] {
            if english.contains(term) {
                let found = [says(&spanish, in_spanish), says(&chinese, in_chinese)];
                assert!(!found.contains(&Some(false)), "{}: {term}", entry.context);
            }
        }
        if entry.part == "tours" {
            // Pictures translate the colours that are values.
            let found = ["blue", "green"].map(|word| [says(&spanish, word), says(&chinese, word)]);
            assert!(!found.as_flattened().contains(&Some(true)), "{}", entry.context);
        }
        if english.contains("acknowledg") && !english.contains("commit") {
            assert_ne!(says(&spanish, "confirmaci"), Some(true), "{}", entry.context);
        }
    }
}

#[test]
fn the_names_of_a_script_are_translated_together_or_not_at_all() {
    let names = |script| {
        let scenario = faultline_scenario::script::play(script).into_scenario().expect("it plays");
        in_language("es", || describe::node_names(open(&scenario).timeline()))
    };
    assert_eq!(names("rpc client Shop, server Bank"), ["Tienda", "Banco"]);
    assert_eq!(names("rpc client Bakery, server Bank"), ["Bakery", "Bank"]);
}

#[test]
fn numbers_and_plurals_are_those_of_the_language() {
    let numbers = || [words::span(Span(1_500)), words::seconds(Time(1_382_000))];
    assert_eq!(in_language("es", numbers), ["1,5 ms", "1,382"]);
    assert_eq!(in_language("zh-Hans", || words::seconds(Time(1_382_000))), "1.382");
    assert_eq!(in_language("es", || words::in_english(numbers)), ["1.5 ms", "1.382"]);
    let polish = compile::pack("pl-PL", &[], &[]).expect("it is a language");
    let polish = Pack::read(&polish).expect("it is a pack");
    let categories = ["1", "3", "5", "12", "1022", "1.5"].map(|number| polish.plural(number));
    assert_eq!(categories, ["one", "few", "many", "many", "few", "other"]);
    assert_eq!(packs().map(|pack| pack.plural("1")), ["one", "other"]);
}

#[test]
fn a_translation_is_not_shown_once_its_english_has_changed() {
    let mut entry = Entry::new("", "setting-interventions", "interventions");
    "actions du lecteur".clone_into(&mut entry.translation);
    let mut stale = Entry::new("", "story-begins", "Once upon a time.");
    "Il était une fois.".clone_into(&mut stale.translation);
    let text = compile::pack("fr", &[entry, stale], &[]).expect("it is sound").leak();
    let pack: &Pack<'_> = Box::leak(Box::new(Pack::read(text).expect("it is a pack")));
    words::set_language(Some(pack));
    let shown = ["setting-interventions", "story-begins"].map(words::plain);
    words::set_language(None);
    assert_eq!(shown, ["actions du lecteur", "The story is about to begin."]);
    assert_eq!(shown.map(|text| pack.was_english(&text)), [false, true]);
    assert!(pack.was_english(" is about to") && !pack.was_english("is about"));
}

#[test]
fn a_translation_must_have_the_arguments_of_the_english() {
    for (text, cause) in [
        ("{nodo} cae", "no argument {nodo}"),
        ("Cae", "lacks the argument {node}"),
        ("{node, select, uno {} other {}}", "no case “uno”"),
    ] {
        let mut entry = Entry::new("", "crash", "{node} crashes");
        text.clone_into(&mut entry.translation);
        let error = compile::pack("es", &[entry], &[]).expect_err(text);
        assert!(error.starts_with("crash: ") && error.contains(cause), "{error}");
    }
}

#[test]
fn a_handout_and_a_film_are_in_the_language_and_mark_what_is_not() {
    let [raft, echo] = [("raft", "first-leader"), ("echo", "there-and-back")]
        .map(|(protocol, id)| library_scenario(protocol, id).expect("it is there"));
    let (html, frame, first) = in_language("es", || {
        let mut handout = Handout::new("").with_answers(true);
        [&raft, &echo].into_iter().for_each(|it| handout.add_story(it).expect("it plays"));
        let mut film = Film::begin(&raft, FilmPart::WholeStory, Theme::Light).expect("it opens");
        let frame = loop {
            if let FilmProgress::Frame(svg, _) = film.next_frame().expect("it goes on") {
                break svg;
            }
        };
        (handout.html(), frame, markup::plain(words::translated(&raft.steps[0].text)))
    });
    assert!(html.contains("<html lang=\"es\">") && html.contains("<h2>Respuestas</h2>"));
    assert!(first != raft.steps[0].text && html.contains(&format!("</b> {}", &first[..12])));
    assert!(html.contains(&format!("<span lang=\"en\">{}", &echo.steps[0].text[..12])));
    assert!(frame.contains("Paso 1 de") && !frame.contains(&raft.title), "{frame}");
}

#[test]
fn a_translated_copy_of_a_story_earns_the_same_points() {
    let original = library_scenario("paxos", "quorums-wrong").expect("it is there");
    let mut entries = story::texts(&original);
    for entry in &mut entries {
        entry.translation = in_language("es", || words::translated(&entry.english).to_owned());
    }
    let copy = story::translate(&original, &entries).expect("it fits");
    assert!(copy.title != original.title && copy.steps[0].text != original.steps[0].text);
    let [one, other] = [original, copy].map(|story| {
        let result = story_result::of_session(&open(&story)).expect("it has steps");
        (Item::own(story).expect("it is sound").key().to_owned(), result.key)
    });
    assert_eq!(one, other);
}

#[test]
fn an_answer_may_be_typed_with_the_abbreviations_of_textbooks() {
    let kind = faultline_teaching::problem::Kind::named("chord-lookup").expect("it is there");
    in_language("zh-Hans", || {
        let problem = kind.problem(1).expect("it has variants");
        let shown: Vec<String> = problem.parts.iter().map(|it| it.shape.show(&it.right)).collect();
        let typed: Vec<String> = shown.iter().map(|it| it.replace("节点 ", "N")).collect();
        assert_ne!(typed, shown);
        assert_eq!(problem.read(&typed).ok(), Some(problem.right_answer()));
    });
}

#[test]
fn colours_that_are_values_are_translated_and_chinese_words_get_no_spaces() {
    let scenario = library_scenario("paxos", "two-phases").expect("it is there");
    let run = || faultline_session::HeadlessRun::of(&scenario, Time::ZERO).expect("it runs");
    let told = in_language("zh-Hans", || run().transcript());
    assert!(told.contains("蓝色") && !told.contains("blue") && !told.contains(" 蓝色"), "{told}");
}
