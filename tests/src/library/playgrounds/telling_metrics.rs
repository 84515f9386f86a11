//! Each protocol has two or three telling metrics, which its playground can show.

use super::check_each;
use faultline_analysis::before_and_after::{Values, shown_run, telling_end};
use faultline_analysis::metrics::{measure, telling_metrics};
use faultline_explain::{playground, settings};
use faultline_kernel::{Span, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, describe};

fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("it is possible");
    while session.work(100_000) {}
}

/// The playground after each button that crashes nothing, and a crash of its third or last node.
fn used(start: &Scenario) -> Session {
    let mut session = Session::open(start.clone()).expect("it is valid");
    while session.work(100_000) {}
    let wait = |session: &mut Session| {
        let later = session.timeline().moment().time + Span::millis(300);
        apply(session, Command::RunTo(later));
    };
    wait(&mut session);
    let buttons =
        playground::narration_of(&session, None).expect("it has a playground").buttons.into_iter();
    for button in buttons.filter(|button| !matches!(button.input, Input::Crash { .. })) {
        apply(&mut session, Command::Intervene(button.input));
        wait(&mut session);
    }
    let node = describe::scene(session.timeline())
        .nodes
        .iter()
        .take(3)
        .next_back()
        .expect("it has nodes")
        .id;
    apply(&mut session, Command::Intervene(Input::Crash { node }));
    session
}

fn values(scenario: &Scenario, until: Time) -> Values {
    let ids: Vec<_> = telling_metrics(&scenario.protocol).iter().map(|it| it.id.into()).collect();
    measure(scenario, until, &ids).expect("they can be measured")
}

#[test]
fn each_telling_metric_has_words_and_a_value_and_a_control_moves_one() {
    check_each(|start| {
        let (session, telling) = (used(start), telling_metrics(&start.protocol));
        let run = shown_run(&session);
        let until = telling_end(&run, session.timeline().end().time);
        let before = values(&run, until);
        let mut problems = Vec::new();
        if !(2..=3).contains(&telling.len()) {
            problems.push(format!("it has {} telling metrics", telling.len()));
        }
        for metric in &telling {
            if before[metric.id].is_none() {
                problems.push(format!("{} has no value", metric.id));
            }
            if metric.difference(Some(6.0), Some(1.0)).is_none_or(|text| text.contains(':')) {
                problems.push(format!("{} has no sentence of its own", metric.id));
            }
        }
        let moves = playground::controls_of(&session).iter().any(|control| {
            let ends = [control.row.min, control.row.max].into_iter();
            let mut changed =
                ends.filter_map(|end| settings::with_setting(&session, &control.row, end).ok());
            changed.any(|changed| values(&changed, until) != before)
        });
        problems.extend((!moves).then(|| "no control moves a telling metric".to_owned()));
        problems
    });
}

#[test]
fn the_table_of_telling_metrics_names_only_metrics_that_exist() {
    let table = include_str!("../../../../crates/lab/analysis/src/analysis/metrics/telling.txt");
    check_each(|start| {
        let found = telling_metrics(&start.protocol).len();
        let own = table.lines().filter(|line| line.split(' ').next() == Some(&start.protocol));
        own.filter(|line| line.split(' ').count() != 2 + found).map(str::to_owned).collect()
    });
}
