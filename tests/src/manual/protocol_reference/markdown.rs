//! The pieces of a generated page.

/// A page that is being written.
pub(super) struct Markdown(String);

impl Markdown {
    pub(super) fn new(title: &str) -> Self {
        Self(format!("<!-- Generated: see ../writing-a-protocol.md. -->\n\n# {title}\n"))
    }

    pub(super) fn heading(&mut self, title: &str) {
        self.block(&format!("## {title}"));
    }

    /// A paragraph, with each sentence on a line of its own.
    pub(super) fn paragraph(&mut self, text: &str) {
        self.block(&sentences(text).join("\n"));
    }

    /// A block of code, whose text ends with a line break.
    pub(super) fn fenced(&mut self, language: &str, text: &str) {
        self.block(&format!("```{language}\n{text}```"));
    }

    pub(super) fn list(&mut self, items: impl IntoIterator<Item = impl AsRef<str>>) {
        let items: Vec<String> = items.into_iter().map(|it| format!("- {}", it.as_ref())).collect();
        self.block(&items.join("\n"));
    }

    /// A table without its empty columns.
    pub(super) fn table<const N: usize>(
        &mut self,
        header: [&str; N],
        rows: impl IntoIterator<Item = [String; N]>,
    ) {
        let rows: Vec<[String; N]> = rows.into_iter().collect();
        if rows.is_empty() {
            return self.block("None.");
        }
        let used: Vec<usize> =
            (0..N).filter(|column| rows.iter().any(|row| !row[*column].is_empty())).collect();
        let line = |row: &[String; N]| {
            let cells = used.iter().map(|column| row[*column].replace('|', "\\|"));
            format!("| {} |", cells.collect::<Vec<_>>().join(" | "))
        };
        let rule = format!("|{}", "---|".repeat(used.len()));
        let mut lines = vec![line(&header.map(str::to_owned)), rule];
        lines.extend(rows.iter().map(line));
        self.block(&lines.join("\n"));
    }

    pub(super) fn finish(self) -> String {
        self.0
    }

    fn block(&mut self, text: &str) {
        self.0.extend(["\n", text, "\n"]);
    }
}

pub(super) fn code(text: impl AsRef<str>) -> String {
    format!("`{}`", text.as_ref())
}

/// An id, with the name under which the page shows it, unless that only repeats the id.
pub(super) fn named(id: &str, name: &str) -> String {
    let plain = |text: &str| text.to_lowercase().replace('-', " ");
    if plain(id) == plain(name) { code(id) } else { format!("{} ({name})", code(id)) }
}

pub(super) fn capitalised(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}

/// A sentence ends where a capital follows its last mark.
fn sentences(text: &str) -> Vec<&str> {
    let ends = text.match_indices(' ').map(|(place, _)| place).filter(|place| {
        text[..*place].ends_with(['.', '?'])
            && text[place + 1..].trim_start_matches('*').starts_with(char::is_uppercase)
    });
    let mut start = 0;
    let sentence = |end| &text[std::mem::replace(&mut start, end + 1)..end];
    ends.chain([text.len()]).map(sentence).collect()
}

#[test]
fn a_name_that_repeats_its_id_is_left_out() {
    assert_eq!(named("ping-req", "Ping req"), "`ping-req`");
    assert_eq!(named("asking", "waiting"), "`asking` (waiting)");
}

#[test]
fn a_table_keeps_a_bar_in_its_cell_and_drops_an_empty_column() {
    let mut page = Markdown(String::new());
    page.table(["a", "b", "c"], [["x|y", "", "z"].map(str::to_owned)]);
    assert_eq!(page.finish(), "\n| a | c |\n|---|---|\n| x\\|y | z |\n");
}
