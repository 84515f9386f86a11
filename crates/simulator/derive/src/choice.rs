//! `#[derive(Choice)]`.

use crate::arguments::Arguments;
use crate::variants::{Variant, check_unique};
use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DeriveInput, Error, Result};

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let Data::Enum(data) = &input.data else {
        return Err(Error::new(input.ident.span(), "a choice is an enum"));
    };
    let is_plain = |it: &&syn::Variant| it.fields.is_empty() && it.discriminant.is_none();
    if let Some(variant) = data.variants.iter().find(|variant| !is_plain(variant)) {
        let message = "a variant of a choice has no fields, and its place is its number";
        return Err(Error::new(variant.ident.span(), message));
    }
    if let Some(arguments) = Arguments::of_each(&input.attrs, "choice")?.first() {
        return Err(arguments.error("`choice` belongs on a variant"));
    }
    let variants = Variant::all(input)?;
    let mut names = Vec::new();
    for variant in &variants {
        let mut arguments = Arguments::of_all(variant.attributes, "choice", variant.name)?;
        let name = variant.id(arguments.text("name")?)?;
        arguments.finish()?;
        if name.value().parse::<u64>().is_ok() {
            return Err(Error::new(name.span(), "this name would be read as a number"));
        }
        names.push(name);
    }
    check_unique(&names, "choices")?;
    let mut paths: Vec<_> = variants.iter().map(|variant| &variant.path).collect();
    let (name, last, numbers) = (&input.ident, paths.pop(), 0_u64..);
    Ok(quote! {
        #[automatically_derived]
        impl ::faultline_kernel::Choice for #name {
            const NAMES: &'static [&'static str] = &[#(#names),*];
            fn from_number(number: u64) -> Self {
                match number { #(#numbers => #paths {},)* _ => #last {} }
            }
        }
    })
}
