//! The files of the bundled typeface, for pictures that leave the page.

use crate::browser::loader;
use faultline_typeface::{FACES, Face, embed, faces_for, true_type};
use js_sys::Uint8Array;
use std::cell::RefCell;
use std::rc::Rc;

type NamedFile = (&'static str, Rc<[u8]>);

thread_local! {
    /// The files that have been read, because a film asks for them in every frame.
    static FILES: RefCell<Vec<NamedFile>> = const { RefCell::new(Vec::new()) };
}

/// An SVG picture with the faces that its texts need, because neither a file nor an image can use
/// the fonts of the page. A face that does not arrive is left to the viewer's fonts.
pub(crate) async fn with_typeface(svg: &str) -> String {
    let mut faces = Vec::new();
    for face in faces_for(svg) {
        faces.extend(file(face).await.map(|file| (face, file)));
    }
    embed(svg, &faces)
}

/// The regular and the bold Latin face as TrueType files.
pub(super) async fn latin() -> Option<[Vec<u8>; 2]> {
    let [regular, bold, ..] = &FACES;
    Some([true_type(&file(regular).await?)?, true_type(&file(bold).await?)?])
}

async fn file(face: &Face) -> Option<Rc<[u8]>> {
    let known = FILES.with_borrow(|files| files.iter().find(|it| it.0 == face.file).cloned());
    if let Some((_, file)) = known {
        return Some(file);
    }
    let file: Rc<[u8]> = Uint8Array::new(&loader::read(face.file).await.ok()?).to_vec().into();
    FILES.with_borrow_mut(|files| files.push((face.file, Rc::clone(&file))));
    Some(file)
}
