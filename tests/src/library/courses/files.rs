//! A course is the same as a file, as a link, and after people and programs have handled these.

use super::super::receipts::{grade, receipt};
use super::super::tasks::apply;
use super::{STORY, answered, read, story_from};
use crate::support::random_commands::open;
use faultline_kernel::Time;
use faultline_scenario::{Input, Scenario, ScenarioFile, link};
use faultline_session::results::story_result;
use faultline_session::{Command, saved};
use faultline_teaching::course::{
    Course, CourseFile, FileKind, Item, ItemKind, Progress, ready_courses,
};
use serde_json::json;

fn mixed() -> Course {
    let items = vec![
        Item::story("raft/first-leader")
            .expect("it exists")
            .with_note("Read \"this\"\nfirst.\u{7f}"),
        Item::concept("quorum").expect("it is an id"),
        Item::own(story_from(STORY)).expect("it is sound"),
    ];
    Course::new("Woche 3: Übungen", "Wahlen.", items).expect("it is sound")
}

#[test]
fn the_ready_course_has_a_short_link_and_only_concepts_that_exist() {
    let concepts = faultline_concepts::compile_concepts::read().expect("they are sound");
    let course = &ready_courses()[0];
    for id in course.items().iter().filter_map(Item::concept_id) {
        assert!(concepts.map.get(id).is_some(), "{id}");
    }
    assert_eq!(course.link(Some(2)), "course=introduction&item=3");
    assert!(course.items().iter().all(|it| it.kind() == ItemKind::Concept || it.points() > 0));
    let renamed = Course::new("Mine", course.summary(), course.items().to_vec()).expect("sound");
    assert!(renamed.link(None).starts_with("k1="));
}

#[test]
fn every_way_to_write_a_course_gives_the_same() {
    let course = mixed();
    let address = format!("See https://example.org/lab/?course=7#{}.", course.link(None));
    for text in [course.to_toml(), course.to_json(), address] {
        assert_eq!(read(&text).as_ref(), Ok(&course), "{text}");
        assert_eq!(FileKind::of(text.as_bytes()), FileKind::Course);
        let as_scenario = ScenarioFile::from_bytes(text.as_bytes()).and_then(|it| it.scenario());
        assert!(as_scenario.expect_err("it is none").to_string().contains("a course, not"));
    }
    let own = link::encode(&story_from(STORY));
    let named = "p=raft&utm_source=mail&scene=first-leader";
    for text in [
        format!("title = 'T'\nitems = ['Raft/First_Leader', 'Quorum', '#{own}']"),
        format!("title = 'T'\nitems = ['#{named}', '#c=quorum&run', '#{own}']"),
        format!("Title = “T”\nItems = [{{ Link = '{own}' }}, '#c=quorum', '#{named}&t=5']"),
        format!(
            "\u{feff}format = '1'\ntitle = 'T'\n[[items]]\nscenario = '''\n{STORY}'''\n[[items]]\n\
             story = 'https://example.org/#p=raft&scene=first-leader'\n[[items]]\n\
             concept = 'quorum'"
        )
        .replace('\n', "\r\n"),
    ] {
        assert_eq!(read(&text).map(|it| it.id().to_owned()).as_deref(), Ok(course.id()), "{text}");
    }
    assert_eq!(FileKind::of(STORY.as_bytes()), FileKind::Other);
}

#[test]
fn a_link_to_a_course_survives_mail() {
    let course = mixed();
    let address = format!("https://example.org/lab/#{}", course.link(Some(1)));
    let wrapped = |gap: &str| {
        let lines = address.as_bytes().chunks(70).map(String::from_utf8_lossy);
        lines.collect::<Vec<_>>().join(gap)
    };
    for text in [
        format!("Homework: <{address}>, by Monday."),
        format!("[{address}]({address})"),
        format!("{}&utm_source=mail", address.replace('&', "&amp;")),
        address.replace('#', "%23").replace('=', "%3D").replace('&', "%26"),
        address.replace('=', "=3D"),
        wrapped("\r\n> "),
    ] {
        assert!(link::is_course(&text), "{text}");
        let file = CourseFile::from_link(&text).expect(&text);
        assert_eq!((file.course().as_ref(), file.item()), (Ok(&course), Some(1)), "{text}");
    }
    let cut = CourseFile::from_link(&address[..200]).expect_err("its end is lost").to_string();
    assert!(cut.contains("incomplete"), "{cut}");
    let ready =
        CourseFile::from_link("Open #Course=Introduction&item=99 today").expect("it exists");
    assert_eq!((ready.course().ok(), ready.item()), (ready_courses().into_iter().next(), None));
    assert!(!link::is_course("https://example.org/?course=5#p=raft&course=5"));
}

#[test]
fn an_error_names_the_line_and_the_item() {
    let second = |item: &str| format!("title = 'T'\n[[items]]\nconcept = 'cap'\n[[items]]\n{item}");
    let many: Vec<String> = (0..101).map(|number| format!("c{number}")).collect();
    for (text, expected) in [
        (second("story = 'raft/frist-leader'"), "line 5, column 1: items: number 2: story: the"),
        (second("story = 'raft/frist-leader'"), "it has raft/first-leader, "),
        (second("stroy = 'raft'"), "line 5, column 1: items: number 2: stroy: there is no such"),
        (
            second("concept = 'cap'"),
            "line 4, column 1: items: number 2: it is the same as number 1",
        ),
        (second("concept = '../x'"), "is not the id of a concept"),
        (second("note = 'Alone'"), "exactly one of"),
        (second("link = '#course=introduction'"), "number 2: link: the link leads to a course"),
        (second("scenario = { protocol = 'raft', sed = 1 }"), "line 5, column 33: items: number 2"),
        ("items = ['cap']".to_owned(), "title: a course needs one"),
        ("format = 2\nchapters = []".to_owned(), "format: it is 2; this release reads 1"),
        (format!("title = 'T'\nitems = {many:?}"), "there are 101; a course has 1 to 100"),
        (STORY.to_owned(), "this is a scenario"),
    ] {
        let error = read(&text).expect_err(&text);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn only_its_title_and_its_run_change_the_key_of_an_own_story() {
    let key = |from: &str, to: &str| {
        assert!(STORY.contains(from), "{from}");
        Item::own(story_from(&STORY.replace(from, to))).expect("it is sound").key().to_owned()
    };
    let original = key("seed = 1", "seed = 1");
    for (from, to) in [("Will n1", "Does n1"), ("max = 2", "max = 1"), ("\"100ms\"", "\"110ms\"")] {
        assert_eq!(key(from, to), original, "{to}");
    }
    for (from, to) in [("seed = 1", "seed = 2"), ("A write", "A put"), ("\"700ms\"", "\"701ms\"")] {
        assert_ne!(key(from, to), original, "{to}");
    }
}

#[test]
fn a_run_of_a_program_is_carried_and_known_by_its_program() {
    let start = link::decode("p=code").expect("it is sound");
    let other = Scenario { program: start.program.clone() + "\nnode.main();", ..start.clone() };
    let [one, other] = [start, other].map(|it| Item::story_or_own(it).expect("it is sound"));
    assert!(one.kind() == ItemKind::Own && one.key() != other.key());
    assert_eq!(Item::from_link(&one.link()).as_ref().map(Item::key), Ok(one.key()));
}

fn course_with(item: &serde_json::Value) -> Course {
    read(&json!({ "title": "T", "items": [item] }).to_string()).expect("it is sound")
}

#[test]
fn a_copy_of_a_library_story_has_the_same_key_whatever_the_library_says() {
    let copy = faultline_scenario::find_scenario("raft/first-leader").expect("it exists");
    // As the copy stands to the library once a release has reworded the story.
    let mut outdated = copy.clone();
    outdated.steps[0].text = "Fünf Server.".to_owned();
    let ids = [copy, outdated].map(|story: Scenario| {
        let course = course_with(&json!({ "link": link::encode(&story) }));
        let opened = link::decode(&course.items()[0].fragment()).expect("it is sound");
        assert_eq!((course.items()[0].kind(), &opened.steps), (ItemKind::Own, &story.steps));
        assert_work_counts(&course);
        course.id().to_owned()
    });
    assert_eq!(ids[0], ids[1]);
}

/// What a reader does in the only item is shown and graded as work in it.
fn assert_work_counts(course: &Course) {
    let (item, mut progress) = (&course.items()[0], Progress::default());
    let session = answered(&link::decode(&item.fragment()).expect("it is sound"), 0);
    assert!(
        progress.note(&story_result::of_session(&session).expect("it has a story").in_item(item))
    );
    assert!(item.questions() > 0 && progress.standing(item).answered == item.questions());
    let graded = grade(course, &receipt(course, "Ann", &progress));
    assert!(graded.items[0].answers.iter().all(Option::is_some), "{graded:?}");
}

#[test]
fn a_short_link_stays_in_its_course_as_it_is() {
    let story = faultline_scenario::find_scenario("raft/first-leader").expect("it exists");
    let changes = json!({ "version": story.version, "summary": "Mine." }).to_string();
    let named = "p=raft&scene=first-leader";
    let links = [
        format!("{named}&seed={}", story.seed),
        format!("{}&{named}", link::encode_json(&changes)),
        "p=raft".to_owned(),
    ];
    for short in links {
        let course = course_with(&json!({ "link": format!("https://example.org/#{short}&x=1") }));
        assert_eq!((course.items()[0].kind(), course.items()[0].link()), (ItemKind::Own, short));
        for text in [course.to_toml(), course.to_json(), course.link(None)] {
            assert_eq!(read(&text).as_ref(), Ok(&course));
            assert!(!text.contains("steps") && text.len() < 300, "{text}");
        }
        assert_work_counts(&course);
    }
}

#[test]
fn an_intervention_in_the_trunk_of_a_story_is_a_readers() {
    let story = story_from(STORY);
    // Without the story being told, an intervention opens no branch.
    let mut untold = open(&story);
    apply(&mut untold, Command::RunTo(Time(230_000)));
    apply(&mut untold, Command::Intervene(Input::Heal));
    let changed = Scenario {
        moment: None,
        check: None,
        end: None,
        ..saved::scenario_for_link(untold.timeline())
    };
    assert!(changed.inputs.iter().any(|input| input.after.is_some()));
    let inputs = |story: &Scenario| {
        let item = Item::own(story.clone()).expect("it is sound");
        (item.key().to_owned(), item.scenario().expect("it opens").map(|it| it.inputs.len()))
    };
    assert_eq!(inputs(&changed), inputs(&story));
    // Outside a course its link opens as it is, and that run decides no question of the story.
    let mut session = open(&changed);
    session.tell_story();
    for command in
        [Command::RunTo(Time(225_000)), Command::Answer(0), Command::RunTo(Time(800_000))]
    {
        apply(&mut session, command);
    }
    let question = story_result::of_session(&session).expect("it has a story").questions.remove(0);
    assert_eq!((question.chosen, question.right), (Some(0), None));
}
