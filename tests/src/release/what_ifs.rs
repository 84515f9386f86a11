//! Links that are shared after the reader has changed a step of a story, a script or a tour.

use crate::records::Topic;
use crate::sessions::{execute, go_to, opened};
use crate::shared_runs::observe;
use faultline_kernel::{NodeId, Span};
use faultline_scenario::{Input, Scenario, link, script};
use faultline_session::{Command, Session, Tempo, saved};
use faultline_teaching::tour::Tour;
use serde_json::{Value, json};
use std::error::Error;
use std::path::Path;

pub(crate) const WHAT_IFS: Topic = Topic { file: "what-ifs", inputs, observe };

/// How long the reader watches after each intervention.
const WATCHED: Span = Span::millis(200);
const CRASH: Input = Input::Crash { node: NodeId(1) };

/// It restarts B and changes the loss rate, unless the reader's own inputs overrule that.
const PLANNED: &str = "from raft/sandbox\nname n2 B\nat 300ms\n> A leader was elected.\n\
    at 350ms crash B\nat 400ms restart B\nat 420ms loss 1%\nat 600ms\n> B is back.";
const TASK: &str = "raft A B C\nA times out\n> A leads.\ntask Stop C.\ngoal C is down\n\
    using crashes\nwithin 50ms\nsolution crash C";

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let links = links().expect("the stories can be changed");
    links.into_iter().map(|(name, link)| (name, json!({ "link": link }))).collect()
}

fn links() -> Result<Vec<(String, String)>, Box<dyn Error>> {
    let mut sessions = Vec::new();
    for id in ["raft", "paxos", "rumour", "commit", "scaling", "services"] {
        let story = Tour::with_id(id).ok_or("the tour is gone")?.play(1)?;
        sessions.push((format!("tour-{id}"), at_first_step(story)?, vec![CRASH]));
    }
    let faults = vec![CRASH, Input::Loss { ppm: 200_000 }];
    let planned = script::play(PLANNED).into_scenario()?;
    sessions.push(("overruled-plan".to_owned(), at_first_step(planned)?, faults.clone()));
    let story = link::decode("p=raft&scene=first-leader")?;
    sessions.push(("story".to_owned(), at_first_step(story)?, faults));
    let mut solved = at_first_step(script::play(TASK).into_scenario()?)?;
    crate::homework::solve(&mut solved, TASK)?;
    sessions.push(("solved-task".to_owned(), solved, vec![CRASH]));
    let mut links = Vec::new();
    for (name, mut session, inputs) in sessions {
        for input in inputs {
            execute(&mut session, Command::Intervene(input))?;
            let until = session.timeline().moment().time + WATCHED;
            go_to(&mut session, until)?;
        }
        let short = link::shortest(&link::decode(&saved::fragment(session.timeline()))?);
        links.push((format!("{}/{name}", session.timeline().protocol()), short));
    }
    Ok(links)
}

pub(crate) fn at_first_step(story: Scenario) -> Result<Session, Box<dyn Error>> {
    let time = story.steps.first().ok_or("it has no step")?.at_us;
    let mut session = opened(story)?;
    session.tell_story();
    execute(&mut session, Command::Tempo(Tempo::Fixed(1.0)))?;
    go_to(&mut session, time)?;
    Ok(session)
}
