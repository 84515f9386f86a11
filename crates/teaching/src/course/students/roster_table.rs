//! Finds the table in a roster, and what its columns mean, however a spreadsheet has saved it.

use super::name::Name;
use csv_core::{ReadFieldResult, ReaderBuilder};
use faultline_core::Error;

/// How many rows may come before the one that names the columns.
const TITLE_ROWS_MAX: usize = 20;
/// How many columns are read. In an exported gradebook the rest are marks.
const ROSTER_COLUMNS_MAX: usize = 40;
/// How the table that grading writes begins.
const GRADES_HEADINGS: [&str; 3] = ["student", "id", "flagged"];

/// The headings that are understood, in lower case and without spaces, punctuation or accents.
const HEADINGS: [(Column, &str); 5] = [
    (
        Column::Id,
        "id studentid idnumber studentidnumber studentnumber studentno number sid uid netid userid \
         username login loginid sisid sisuserid sisloginid otherid matriculationnumber email \
         emailaddress mail matrikelnummer matrikelnr idnummer anmeldename emailadresse \
         numerodidentification adressedecourriel numerodeid direcciondecorreo",
    ),
    (Column::PlatformNumber, "identifier canvasuserid"),
    (Column::Name, "name fullname student studentname vollstandigername nomcomplet nombrecompleto"),
    (Column::FirstName, "firstname givenname forename first vorname prenom nombre"),
    (Column::LastName, "lastname surname familyname last nachname nom nomdefamille apellidos"),
];

/// What a column holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    /// Something that a student may type as an id.
    Id,
    /// The number that the platform puts into file names.
    PlatformNumber,
    Name,
    FirstName,
    LastName,
    Other,
}

/// A row that is not empty.
pub(super) struct Row {
    /// As a spreadsheet counts, from 1.
    pub(super) number: u64,
    pub(super) cells: Vec<String>,
}

/// The columns, and the rows below their headings. At most `rows_max` rows are read.
pub(super) fn read(text: &str, rows_max: usize) -> Result<(Vec<Column>, Vec<Row>), Error> {
    let mut best: Option<(usize, u8, usize, Vec<Column>)> = None;
    let is_possible = |delimiter: &u8| *delimiter == b',' || text.as_bytes().contains(delimiter);
    for delimiter in b",;\t|".iter().copied().filter(is_possible) {
        for (place, row) in rows(text, delimiter, TITLE_ROWS_MAX + 1).iter().enumerate() {
            // Its ids are only what the receipts claim, so it would confirm every copy.
            if row.cells.iter().take(GRADES_HEADINGS.len()).eq(GRADES_HEADINGS) {
                return Err(Error::new("this is a table of grades; choose your list of students"));
            }
            let columns = columns_of(row);
            let known = columns.iter().filter(|column| **column != Column::Other).count();
            if columns.contains(&Column::Id) && best.as_ref().is_none_or(|(most, ..)| known > *most)
            {
                best = Some((known, delimiter, place + 1, columns));
            }
        }
    }
    if let Some((_, delimiter, first, columns)) = best {
        let mut rows = rows(text, delimiter, first + rows_max).split_off(first);
        // Two exports that were pasted together repeat the headings.
        rows.retain(|row| columns_of(row) != columns);
        return Ok((columns, rows));
    }
    let rows = rows(text, b',', rows_max);
    let is_id = |row: &Row| matches!(&row.cells[..], [id] if !id.contains([' ', ';', '\t', '|']));
    match rows.iter().all(is_id) {
        true => Ok((vec![Column::Id], rows)),
        false => Err(Error::new(
            "no column of student ids was found; put the heading “id” above the ids, and “name” \
             above the names",
        )),
    }
}

fn columns_of(row: &Row) -> Vec<Column> {
    let plain = |cell: &String| Name::new(cell).spellings().next().unwrap_or_default();
    let headings: Vec<String> = row.cells.iter().map(plain).collect();
    let is_from_canvas = headings.iter().any(|heading| heading == "sisloginid");
    let column = |heading: &String| {
        let known = HEADINGS.iter().find(|(_, all)| all.split(' ').any(|known| known == heading));
        match known {
            _ if is_from_canvas && heading == "id" => Column::PlatformNumber,
            Some((column, _)) => *column,
            None => Column::Other,
        }
    };
    headings.iter().map(column).collect()
}

fn rows(text: &str, delimiter: u8, rows_max: usize) -> Vec<Row> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter).build();
    let (mut input, mut field, mut filled) = (text.as_bytes(), vec![0; text.len() + 1], 0);
    let (mut rows, mut cells) = (Vec::new(), Vec::<String>::new());
    while rows.len() < rows_max {
        let (result, read, written) = reader.read_field(input, &mut field[filled..]);
        let has_ended_line = input[..read].ends_with(b"\n");
        (input, filled) = (&input[read..], filled + written);
        let is_last = match result {
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::InputEmpty => continue,
            ReadFieldResult::OutputFull | ReadFieldResult::End => break,
        };
        if cells.len() < ROSTER_COLUMNS_MAX {
            cells.push(String::from_utf8_lossy(&field[..filled]).trim().to_owned());
        }
        filled = 0;
        if is_last {
            let (number, cells) =
                (reader.line() - u64::from(has_ended_line), std::mem::take(&mut cells));
            rows.extend(cells.iter().any(|it| !it.is_empty()).then_some(Row { number, cells }));
        }
    }
    rows
}
