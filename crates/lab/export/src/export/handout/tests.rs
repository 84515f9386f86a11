use super::*;
use crate::export::test_story::STORY;
use faultline_scenario::library_scenario;

fn handout(scenario: &Scenario, with_answers: bool) -> String {
    let mut handout = Handout::new(&scenario.title).with_answers(with_answers);
    handout.add_story(scenario).expect("the story can be played");
    handout.html()
}

#[test]
fn every_step_has_its_picture_and_the_answers_are_those_of_the_run() {
    for (seed, right) in [(4, "(B) n4"), (3, "(C) nobody")] {
        let scenario = Scenario { seed, ..Scenario::from_json(STORY).expect("it is valid") };
        let html = handout(&scenario, true);
        let (steps, answers) = html.split_once("<h2>Answers</h2>").expect("they are at the end");
        assert_eq!(steps.matches("<svg").count(), 3);
        for text in ["<b>3.</b> Stop the cluster.", "(A) n1", "You have 4 interventions", "0.250 s"]
        {
            assert!(steps.contains(text), "{text}");
        }
        assert!(answers.contains(right) && answers.contains("Three votes"), "{answers}");
        assert!(!handout(&scenario, false).contains("Three votes"));
    }
}

#[test]
fn the_question_of_the_last_step_is_answered_too() {
    let mut scenario = Scenario::from_json(STORY).expect("it is valid");
    scenario.steps.pop();
    assert!(handout(&scenario, true).contains("<b>(B) n4</b>"));
}

#[test]
fn the_scripts_of_a_chapter_share_their_heading_and_their_numbers() {
    let mut scenario = Scenario::from_json(STORY).expect("it is valid");
    scenario.staging.is_in_tour = true;
    let mut handout = Handout::new("Raft").with_answers(true);
    handout.set_notes(&[("Goals".to_owned(), vec!["R < N".to_owned()])]);
    for title in ["Votes", "Votes", "Logs"] {
        scenario.title = title.to_owned();
        handout.add_story(&scenario).expect("the story can be played");
    }
    let html = handout.body();
    for text in ["<li>R &lt; N</li>", "<h2>Votes</h2>", "A new run", "<b>6.</b>", "Step 5."] {
        assert_eq!(html.matches(text).count(), 1, "{text}");
    }
    assert_eq!(html.matches("<b>1.</b>").count(), 2);
}

#[test]
fn what_an_author_wrote_stays_text() {
    let text = "<script>&\\\" *a<i* `</p>`\\n\\nb";
    let texts = ["n4 asks for votes.", "Who becomes the leader?", "nobody", "Three votes are"];
    let json = texts.iter().fold(STORY.to_owned(), |json, it| json.replace(it, text));
    let mut scenario = Scenario::from_json(&json).expect("it is valid");
    (scenario.title, scenario.summary) = ("</title><script>".to_owned(), "<script>".to_owned());
    let html = handout(&scenario, true);
    assert!(!html.contains("<script"));
    let written = "&lt;script&gt;&amp;&quot; <em>a&lt;i</em> <code>&lt;/p&gt;</code></p>\n<p>b";
    assert_eq!(html.matches(written).count(), 4);
}

#[test]
fn a_handout_has_several_stories_a_swarm_and_a_text() {
    let stories = [("raft", "leader-cut-off"), ("rumour", "ten-thousand")]
        .map(|(protocol, id)| library_scenario(protocol, id).expect("it is there"));
    let mut handout = Handout::new("Week 1").with_answers(true);
    handout.add_text("Quorum", "Enough members to decide for all.");
    stories.iter().for_each(|story| handout.add_story(story).expect("it can be played"));
    let html = handout.html();
    assert_eq!(
        html.matches("<svg").count(),
        stories.iter().map(|it| it.steps.len()).sum::<usize>()
    );
    assert!(html.contains("<h1>Week 1</h1>") && html.contains("<h2>Quorum</h2>"));
    for title in stories.map(|story| story.title) {
        assert!(html.contains(&format!("<h2>{title}</h2>")), "{title}");
        assert!(html.contains(&format!("<h3>{title}</h3>")), "{title}");
    }
}
