//! The verdict on the whole run. A copy of the run is played to its end for it, so the one that is
//! shown stays where it is, and a fault that is added there opens no branch.

use super::panel::{CodePanel, Msg, Visit};
use super::search::WORK_MS;
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::views::evidence::EvidenceFigure;
use faultline_explain::settings::{self, SettingRow};
use faultline_foreign::{Fault, Validity, Workload};
use faultline_guests::code::{self, Checker, Report};
use faultline_kernel::Time;
use faultline_scenario::Error;
use faultline_scenario::guests::code::findings::Finding;
use faultline_session::Session;
use yew::html::Scope;
use yew::prelude::*;

/// How many faults the verdict names.
const FAULTS_NAMED: usize = 2;

/// The verdict, as far as it is known.
#[derive(Default)]
pub(super) struct Verdict {
    /// The copy, while it plays.
    checker: Option<Checker>,
    has_ended: bool,
    /// What went wrong, each with the sentence of the event that made a program fail.
    findings: Vec<(Finding, Option<String>)>,
    /// `None` until the end, and if the run does not get there.
    validity: Option<Validity>,
    /// What is done to the run, as a sentence.
    faults: String,
    /// Why the run does not get to its end.
    problem: String,
    /// What the reader should know about the program, whatever the verdict is.
    remark: Option<&'static str>,
    /// The same about its replies.
    reply_remarks: Vec<String>,
}

impl Verdict {
    pub(super) fn is_at_work(&self) -> bool {
        !self.has_ended
    }

    /// Plays the copy on for a slice. It is made once the session shows the branch that it opens.
    pub(super) fn work(&mut self, session: &Session) {
        if self.checker.is_some() || !session.timeline().pending() {
            self.problem = self.play(session).err().map(|it| it.to_string()).unwrap_or_default();
            (self.has_ended, self.faults) = (self.checker.is_none(), faults(session));
            self.remark = code::program(session).and_then(code::remark);
        }
    }

    fn play(&mut self, session: &Session) -> Result<(), Error> {
        let mut checker = self.checker.take().map_or_else(|| Checker::begin(session), Ok)?;
        let (began, mut outcome) = (now_ms(), Ok(None));
        while matches!(outcome, Ok(None)) && now_ms() - began < WORK_MS {
            outcome = checker.step();
        }
        if let Some(Report { is_final, validity, findings, remarks, .. }) = checker.report() {
            let with_cause = |it: Finding| {
                let cause = (it.fault == Fault::Failed).then(|| checker.cause(it.event));
                (it, cause.flatten())
            };
            self.findings = distinct(findings).into_iter().map(with_cause).collect();
            self.validity = is_final.then_some(validity);
            self.reply_remarks = remarks;
        }
        self.checker = outcome?.is_none().then_some(checker);
        Ok(())
    }

    pub(super) fn first(&self) -> Option<&Finding> {
        self.findings.first().map(|(finding, _)| finding)
    }

    /// The first failure of a program that has a line.
    pub(super) fn failure(&self) -> Option<(u32, &str)> {
        let failures = self.findings.iter().filter(|(it, _)| it.fault == Fault::Failed);
        failures.filter_map(|(it, _)| Some((it.line?, &*it.text))).next()
    }

    /// The verdict in words.
    pub(super) fn view(&self, link: &Scope<CodePanel>, workload: Workload) -> Html {
        let has_faults = !self.faults.is_empty();
        let has_failed = self.first().is_some_and(|it| it.fault == Fault::Failed);
        let (class, word) = match self.validity {
            _ if has_failed => ("invalid", "page-code-failed"),
            Some(Validity::Invalid) => ("invalid", "page-code-invalid"),
            Some(Validity::Valid) if has_faults => ("valid", "page-code-valid-with-faults"),
            Some(Validity::Valid) => ("valid", "page-code-valid"),
            None if self.is_at_work() => ("", "page-code-checking"),
            Some(Validity::Unknown) | None => ("unknown", "page-code-unknown"),
        };
        let view = |(finding, cause): &(Finding, Option<String>)| {
            view_finding(link, finding, cause.as_deref())
        };
        let with_evidence = |it: &(Finding, Option<String>)| {
            html! { <>{ view(it) }<>{ for view_evidence(link, &it.0, false) }</></> }
        };
        let remarks = self.remark.into_iter().chain(self.reply_remarks.iter().map(String::as_str));
        let more = [("count", self.findings.len().saturating_sub(1).into())];
        html! {
            <div class={classes!("code-verdict", class)} aria-busy={self.is_at_work().to_string()}>
                <div role="status">
                    <h2>{ words::plain(word) }</h2>
                    if class == "valid" {
                        <p>
                            { words::plain(&["page-code-holds-", workload.name()].concat()) }
                            if !has_faults { { " " }{ words::plain("page-code-no-faults") } }
                        </p>
                    }
                    <p hidden={self.problem.is_empty()}>{ &self.problem }</p>
                    <>{ for self.findings.first().map(view) }</>
                </div>
                <div>{ for self.first().and_then(|it| view_evidence(link, it, true)) }</div>
                <p class="secondary-text code-faults" hidden={!has_faults}>{ &self.faults }</p>
                <>
                    { for remarks.map(|remark| html! { <p class="secondary-text">{ remark }</p> }) }
                </>
                if self.findings.len() > 1 {
                    <details>
                        <summary>{ words::say("page-code-more-findings", &more) }</summary>
                        <>{ for self.findings[1..].iter().map(with_evidence) }</>
                    </details>
                }
            </div>
        }
    }
}

/// The first faults of a run, with their times; empty if it has none.
fn faults(session: &Session) -> String {
    let say = |row: SettingRow| {
        let time = words::clock(Time(row.value * 1_000));
        let fault = row.name.trim_end_matches('.');
        words::say("page-code-fault", &[("fault", fault.into()), ("time", time.into())])
    };
    let rows = settings::intervention_settings(session).into_iter().take(FAULTS_NAMED);
    let Some(first) = words::join_sentences(rows.map(say).map(Some)) else { return String::new() };
    let more = settings::intervention_count(session).saturating_sub(FAULTS_NAMED);
    words::say("page-code-faults", &[("faults", first.into()), ("more", more.into())])
}

/// Failures of programs first, since all else may follow from them; one for each line.
fn distinct(findings: Vec<Finding>) -> Vec<Finding> {
    let (mut failures, mut others) = (Vec::<Finding>::new(), Vec::new());
    for finding in findings {
        if finding.fault != Fault::Failed {
            others.push(finding);
        } else if failures.iter().all(|known| known.line != finding.line) {
            failures.push(finding);
        }
    }
    failures.append(&mut others);
    failures
}

fn view_finding(link: &Scope<CodePanel>, finding: &Finding, cause: Option<&str>) -> Html {
    let here = Visit::of(finding);
    let button = |text: String, visit: Visit| {
        let onclick = link.callback(move |_: MouseEvent| Msg::Visit(visit));
        html! { <button type="button" class="text-button" {onclick}>{ text }</button> }
    };
    let at = |word: &str, visit: Visit| {
        button(words::say(word, &[("time", words::clock(visit.moment.time).into())]), visit)
    };
    let earlier = finding.contradicts.map(|(event, moment)| {
        at("page-code-earlier", Visit { event, moment, node: None, line: None, ..here })
    });
    let missed = finding
        .missed
        .map(|(event, moment)| at("page-code-missed", Visit { event, moment, line: None, ..here }));
    let line = finding.line.filter(|_| finding.missed.is_none());
    let line = line.map(|line| super::view::line_button(link, line));
    html! {
        <div class="finding">
            <p lang="en" data-own-lang="">{ &finding.text }</p>
            if let Some(cause) = cause {
                <p class="secondary-text">
                    { words::say("page-code-cause", &[("event", cause.into())]) }
                </p>
            }
            <p class="finding-ways">
                { at("page-code-show", here) }<>{ for missed.or(earlier) }</><>{ for line }</>
                { button(words::plain("page-why"), Visit { explains: true, ..here }) }
            </p>
        </div>
    }
}

/// What a finding shows. It is outside the status, which a screen reader reads out at once.
fn view_evidence(link: &Scope<CodePanel>, finding: &Finding, is_open: bool) -> Option<Html> {
    let (evidence, ends) = (finding.evidence.clone()?, finding.call_ends.clone());
    let visit = link.batch_callback(move |call: usize| {
        let (event, moment) = (*ends.get(call)?)?;
        Some(Msg::Visit(Visit { event, moment, node: None, line: None, explains: false }))
    });
    Some(html! { <EvidenceFigure {evidence} {is_open} {visit} /> })
}
