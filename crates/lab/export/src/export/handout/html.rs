//! The HTML of the texts in a handout. Whatever an author wrote is escaped here.

use crate::export::texts::say;
use faultline_scenario::export_text::xml_text;
use faultline_scenario::markup::{self, Paragraph, Style};
use faultline_scenario::words::{TextArgument, language, translated};
use faultline_scenario::{Question, Scenario};

/// A text as paragraphs. `lead` is HTML with which the first one begins.
pub fn paragraphs(lead: &str, text: &str) -> String {
    let mut paragraphs: Vec<String> =
        markup::parse(translated(text)).into_iter().map(|it| marked(text, inline(it))).collect();
    match paragraphs.first_mut() {
        Some(first) => first.insert_str(0, lead),
        None => paragraphs.extend((!lead.is_empty()).then(|| lead.to_owned())),
    }
    paragraphs.iter().flat_map(|paragraph| ["<p>", paragraph, "</p>\n"]).collect()
}

/// A text without marks, such as a title.
pub(super) fn line(text: &str) -> String {
    marked(text, xml_text(translated(text)))
}

/// Says that the HTML of a text is in English, if the handout is not.
fn marked(text: &str, html: String) -> String {
    match language().is_some_and(|language| language.lacks(text)) {
        true => format!("<span lang=\"en\">{html}</span>"),
        false => html,
    }
}

/// A message in bold, with which a paragraph begins.
fn lead(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    format!("<b>{}</b> ", xml_text(&say(id, arguments)))
}

fn inline(paragraph: Paragraph<'_>) -> String {
    let part = |(style, text): (Style, &str)| match style {
        Style::Plain => xml_text(text),
        Style::Emphasis => format!("<em>{}</em>", xml_text(text)),
        Style::Code => format!("<code>{}</code>", xml_text(text)),
    };
    paragraph.into_iter().map(part).collect()
}

/// What stands below the title of a story.
pub(super) fn summary(scenario: &Scenario) -> String {
    let protocol = xml_text(&faultline_scenario::protocol_title(&scenario.protocol));
    format!("<p class=\"handout-summary\"><b>{protocol}.</b> {}</p>\n", line(&scenario.summary))
}

/// What stands between two scripts of a chapter.
pub(super) fn new_run() -> String {
    format!("<p class=\"handout-summary\">{}</p>\n", lead("export-new-run", &[]))
}

/// The page for the teacher, unless there are no lists.
pub(super) fn notes(title: &str, lists: &[(String, Vec<String>)]) -> String {
    let mut html = String::new();
    for (heading, items) in lists.iter().filter(|(_, items)| !items.is_empty()) {
        html += &format!("<h2>{}</h2>\n<ol>\n", xml_text(heading));
        html.extend(items.iter().map(|item| format!("<li>{}</li>\n", line(item))));
        html += "</ol>\n";
    }
    if html.is_empty() {
        return html;
    }
    format!(
        "<div class=\"handout-notes\">\n<h1>{}</h1>\n<p class=\"handout-summary\">{}</p>\n\
         {html}</div>\n",
        line(title),
        lead("export-for-teacher", &[])
    )
}

/// The step with this index, which stays on one page.
pub(super) fn step(
    scenario: &Scenario,
    place: usize,
    number: usize,
    clock: &str,
    pictures: &str,
) -> String {
    let step = &scenario.steps[place];
    let text = paragraphs(&format!("<b>{number}.</b> "), &step.text);
    let question = step.question.as_ref().map(question).unwrap_or_default();
    let task = step.task.as_ref().map(|task| {
        let text = paragraphs(&lead("export-your-turn", &[]), &task.text);
        let limit = task.interventions_max.map(|count| {
            let limit = say("export-interventions", &[("count", count.into())]);
            format!("<p>{}</p>\n", xml_text(&limit))
        });
        format!("<div class=\"handout-task\">\n{text}{}</div>\n", limit.unwrap_or_default())
    });
    format!(
        "<div class=\"handout-step\">\n<div class=\"handout-text\">\n{text}</div>\n\
         <figure>\n{pictures}<figcaption>{}</figcaption>\n</figure>\n{question}{}</div>\n",
        xml_text(clock),
        task.unwrap_or_default()
    )
}

fn question(question: &Question) -> String {
    let answer = |place| format!("<li>{}</li>\n", answer(question, place));
    let answers: String = (0..question.answers.len()).map(answer).collect();
    let text = paragraphs("", &question.text);
    format!("<div class=\"handout-question\">\n{text}<ul>\n{answers}</ul>\n</div>\n")
}

/// An answer with its letter.
fn answer(question: &Question, place: usize) -> String {
    let letter = ('A'..='Z').nth(place).unwrap_or('?');
    let text = markup::parse(question.shown(&question.answers[place])).into_iter().map(inline);
    format!("({letter}) {}", marked(&question.text, text.collect::<Vec<_>>().join(" ")))
}

/// The right answer to the question of a step, and what its author says about its task.
pub(super) fn answers(
    scenario: &Scenario,
    place: usize,
    number: usize,
    right: Option<usize>,
) -> String {
    let step = &scenario.steps[place];
    let number = lead("export-step", &[("step", number.into())]);
    let entry = |html: String| format!("<div class=\"handout-answer\">\n{html}</div>\n");
    let mut html = String::new();
    if let Some((question, right)) = step.question.as_ref().zip(right) {
        let asked = paragraphs(&number, &question.text);
        let right = format!("<p><b>{}</b></p>\n", answer(question, right));
        html += &entry([asked, right, paragraphs("", &question.because)].concat());
    }
    if let Some(task) = &step.task
        && !(task.hint.is_empty() && task.shows.is_empty())
    {
        let asked = paragraphs(&number, &task.text);
        let heading = (!task.hint.is_empty()).then(|| lead("export-hint", &[]));
        let hint = paragraphs(&heading.unwrap_or_default(), &task.hint);
        html += &entry([asked, hint, paragraphs("", &task.shows)].concat());
    }
    html
}
