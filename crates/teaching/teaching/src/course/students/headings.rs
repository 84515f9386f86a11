//! What the headings of a roster mean, in the words of the usual platforms and languages.

use super::name::Name;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Capitals, spaces, punctuation and accents make no difference.
const HEADINGS: [(Column, &str); 7] = [
    (
        Column::Id,
        "id studentid idnumber studentidnumber studentnumber studentno number sid uid netid userid \
         username login loginid sisid sisuserid sisloginid otherid matriculationnumber email \
         emailaddress mail orgdefinedid displayid rollno rollnumber \
         matrikelnummer matrikelnr idnummer anmeldename benutzername emailadresse \
         numerodidentification adressedecourriel nomdutilisateur numeroetudiant \
         numerodeid direcciondecorreo nombredeusuario iddeestudiante matricula \
         numerodeidentificacao nomedeusuario matricola codiceidentificativo \
         studentnummer gebruikersnaam numerid nralbumu öğrencino логин индивидуальныйномер \
         学号 學號 用户名 账号 帳號 学籍番号 学生番号 ユーザ名 idナンバー 학번 아이디",
    ),
    (Column::PlatformNumber, "identifier canvasuserid"),
    (
        Column::Name,
        "name fullname student studentname displayname vollstandigername nomcomplet nombrecompleto \
         nomecompleto naam volledigenaam фио полноеимя 姓名 学生姓名 全名 氏名 성명",
    ),
    (
        Column::FirstName,
        "firstname givenname forename first vorname prenom nombre nombres nome voornaam imię jméno \
         имя 名 名字 이름",
    ),
    (
        Column::LastName,
        "lastname surname familyname last nachname nom nomdefamille apellidos apellido sobrenome \
         apelido cognome achternaam nazwisko příjmení фамилия 姓 姓氏 성",
    ),
    (Column::Enrolment, "section integrationid rootaccount"),
    (
        Column::Grade,
        "grade bewertung note calificacion nota valutazione cijfer ocena оценка 成绩 成績 評点",
    ),
];

/// What a column holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Column {
    /// Something that a student may type as an id.
    Id,
    /// The number that the platform puts into file names.
    PlatformNumber,
    Name,
    FirstName,
    LastName,
    /// Canvas needs it in an import.
    Enrolment,
    /// Where Moodle's grading worksheet takes the score.
    Grade,
    Other,
}

/// What each column holds, if these cells are headings.
pub(super) fn columns_of(cells: &[String]) -> Vec<Column> {
    static KNOWN: LazyLock<BTreeMap<String, Column>> = LazyLock::new(|| {
        let entries = |(column, all): (Column, &'static str)| {
            all.split(' ').map(move |heading| (Name::new(heading).letters(), column))
        };
        HEADINGS.into_iter().flat_map(entries).collect()
    });
    let headings: Vec<String> = cells.iter().map(|cell| Name::new(cell).letters()).collect();
    let is_from_canvas = headings.iter().any(|heading| heading == "sisloginid");
    let column = |heading: &String| match heading.as_str() {
        "id" if is_from_canvas => Column::PlatformNumber,
        _ => KNOWN.get(heading).copied().unwrap_or(Column::Other),
    };
    headings.iter().map(column).collect()
}
