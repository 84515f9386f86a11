//! The styles of chunks.

use js_sys::Array;
use wasm_bindgen::JsValue;
use web_sys::CssStyleSheet;

/// Adds the styles that a chunk of the program brings.
pub(crate) fn add_styles(rules: &str) -> Result<(), JsValue> {
    let sheet = CssStyleSheet::new()?;
    sheet.replace_sync(rules)?;
    let document = gloo::utils::document();
    let sheets = Array::from(&document.adopted_style_sheets());
    sheets.push(&sheet);
    document.set_adopted_style_sheets(&sheets);
    Ok(())
}
