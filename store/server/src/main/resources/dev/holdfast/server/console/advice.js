// Commands that an operator can paste into a shell. Write each one that has a value as command`holdfast explain ${name}`.
// The rules of quoting, and their reasons, are those of the Java classes Advice and ShellWord.
const PLAIN = /^[\w./-][\w./@:,+=%-]*$/;
const FOR_DOUBLE_QUOTES = /^(?:[\p{L}()\w./@:,+=%*?~^#{}[\] -]|\\[\d.])*$/u;
const FOR_SINGLE_QUOTES = /^[\p{L}"\\\w./@:,+=%*?~^#{}[\] -]*$/u;
const UNESCAPED = /[\w./@:,+=%*?~^#{}[\] -]/;

function word(value) {
  if (PLAIN.test(value)) return value;
  if (FOR_DOUBLE_QUOTES.test(value)) return `"${value}"`;
  if (FOR_SINGLE_QUOTES.test(value)) return `'${value}'`;
  const escaped = [...new TextEncoder().encode(value.replaceAll('\0', '\ufffd'))].map(octet =>
    UNESCAPED.test(String.fromCharCode(octet)) ? String.fromCharCode(octet) : `\\${octet.toString(8).padStart(3, '0')}`,
  );
  return `$'${escaped.join('')}'`;
}

// The template is one whole command, with its options last. Each value in it is a whole argument.
export function command(texts, ...values) {
  const [head, afterOptions, options] = [[], [], []];
  const isOption = text => text?.startsWith('--');
  const operands = hyphenated => (hyphenated || afterOptions.length > 0 ? afterOptions : head);
  texts.forEach((text, i) => {
    const words = text.split(' ').filter(Boolean);
    words.forEach(it => (options.length > 0 || isOption(it) ? options : operands(false)).push(it));
    if (i === values.length) return;
    const value = String(values[i]);
    if (options.length === 0) operands(value.startsWith('-')).push(word(value));
    else options.push(options.pop() + (value.startsWith('-') ? '=' : ' ') + word(value));
  });
  return [...head, ...options, ...(afterOptions.length > 0 ? ['--', ...afterOptions] : [])].join(' ');
}
