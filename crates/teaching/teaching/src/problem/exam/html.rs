//! The HTML of exam sheets and their key. Every text is escaped here.

use crate::problem::texts::text;
use crate::problem::{Cell, Given, Kind, Part, Problem, Shape, Table};
use faultline_lab::drawing::{Theme, paint};
use faultline_lab::handout::paragraphs;
use faultline_scenario::Error;
use faultline_scenario::export_text::xml_text;

/// The width of the text on paper, in pixels.
const FIGURE_WIDTH: f32 = 680.0;
/// A line to write on.
const BLANK: &str = "<span class=\"exam-blank\"></span>";

fn element(name: &str, text: &str) -> String {
    format!("<{name}>{}</{name}>", xml_text(text))
}

fn block(class: &str, html: &str) -> String {
    format!("<div class=\"{class}\">{html}</div>\n")
}

pub(super) fn sheet(
    title: &str,
    version: usize,
    problems: &[(&Kind, Problem)],
) -> Result<String, Error> {
    let version = text!("problem-exam-version", number = version);
    let student = ["problem-exam-name", "problem-exam-id"].map(|id| xml_text(&text!(id)) + BLANK);
    let mut html = block("exam-head", &(element("h1", title) + &element("b", &version)));
    html += &block("exam-part", &student.concat());
    for (number, (kind, problem)) in (1_u32..).zip(problems) {
        let heading = text!("problem-exam-problem", number = number, title = kind.title());
        // Every problem names its version, in case the pages are separated.
        let mut body = block("exam-head", &(element("h2", &heading) + &element("small", &version)));
        body += &paragraphs("", &problem.statement);
        for given in &problem.given {
            body += &match given {
                Given::Table(given) => table(given),
                Given::Figure(figure) => {
                    let picture = figure.lay_out(FIGURE_WIDTH)?.picture;
                    let svg = paint(&picture, Theme::Light, &figure.description);
                    format!("<figure>{svg}</figure>\n")
                }
            };
        }
        body += &block("exam-question", &paragraphs("", &problem.question));
        body.extend(problem.parts.iter().map(field));
        html += &block("exam-problem", &body);
    }
    Ok(block("exam-sheet", &html))
}

fn table(table: &Table) -> String {
    let cell = |cell: Option<&Cell>| match cell {
        Some(cell) if cell.colour.is_some() => format!("<td>{}</td>", element("b", &cell.text)),
        _ => element("td", cell.map_or("", |cell| &cell.text)),
    };
    let headings: String = table.columns.iter().map(|text| element("th", text)).collect();
    let mut html = format!("<table>{}\n<tr>{headings}</tr>\n", element("caption", &table.caption));
    for row in &table.rows {
        let heading = element("th", row.first().map_or("", |cell| &cell.text));
        let cells: String = (1..table.columns.len()).map(|column| cell(row.get(column))).collect();
        html += &format!("<tr>{heading}{cells}</tr>\n");
    }
    html + "</table>\n"
}

/// Boxes to tick, or a line to write on.
fn field(Part { label, shape, .. }: &Part) -> String {
    let mut boxes: String = shape.items().iter().map(|item| element("li", &item.label)).collect();
    if matches!(shape, Shape::Set(_)) {
        boxes += &element("li", &shape.show(""));
    }
    let space = match shape {
        Shape::Set(_) | Shape::Choice(_) => format!("<ul>{boxes}</ul>"),
        _ => BLANK.to_owned(),
    };
    block("exam-part", &[xml_text(label), space, element("small", &shape.hint())].concat())
}

pub(super) fn key_head(title: &str, code: &str, kinds: &[&Kind]) -> String {
    let kinds: Vec<String> = kinds.iter().map(|kind| kind.name()).collect();
    let recipe = text!("problem-exam-recipe", code = code, kinds = kinds.join(" "));
    element("h1", title) + &element("p", &recipe)
}

pub(super) fn key(version: usize, problems: &[(&Kind, Problem)]) -> String {
    let mut html = element("h2", &text!("problem-exam-version", number = version));
    for (number, (kind, problem)) in (1_u32..).zip(problems) {
        let heading = text!("problem-exam-problem", number = number, title = kind.title());
        let answers = problem.parts.iter().map(|part| element("b", &part.show(&part.right)));
        let solution = answers.collect::<String>() + &paragraphs("", &problem.explanation);
        html += &block("exam-answer", &format!("{}<div>{solution}</div>", element("h3", &heading)));
    }
    html
}
