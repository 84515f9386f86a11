//! Plays, measures, intervenes and shares without a page.

use faultline_lab::{
    Command, Exporter, HeadlessRun, Input, NodeId, Scenario, Session, Time, library_scenario, link,
    metrics,
};

fn main() -> Result<(), faultline_lab::Error> {
    let scenario = library_scenario("echo", "there-and-back")?;
    let end = scenario.default_end();
    let mut run = HeadlessRun::begin(&scenario, true)?;
    assert!(run.play_until(end));
    assert!(run.unmet_expectations(&scenario).is_empty());
    assert_eq!(run.transcript().lines().count(), run.log().len() as usize);

    let measured = metrics::measure(&scenario, end, &["messages".to_owned(), "lost".to_owned()])?;
    assert_eq!((measured["messages"], measured["lost"]), (Some(5.0), Some(1.0)));

    let mut exporter = Exporter::begin(&scenario)?;
    let step = exporter.step(end)?;
    assert_eq!(exporter.events(step, true)[0].kind, "boot");

    let mut session = Session::open(Scenario { seed: 3, ..Scenario::plain("raft", 1)? })?;
    for command in [
        Command::RunTo(Time(500_000)),
        Command::Intervene(Input::Crash { node: NodeId(0) }),
        Command::RunTo(Time(1_000_000)),
    ] {
        session.apply(command)?;
        while session.work(10_000) {}
    }
    let mut shared = Session::open(link::decode(&session.fragment())?)?;
    while shared.work(10_000) {}
    assert_eq!((shared.moment(), shared.notice()), (session.moment(), None));
    assert_eq!(shared.scene().nodes.len(), 5);
    Ok(())
}
