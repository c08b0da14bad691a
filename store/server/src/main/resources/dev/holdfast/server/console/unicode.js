// Internationalised names. The node converts them in both directions, by the same rules as for plan files.

import { readForm } from './api.js';
import { Component, h } from './preact.js';

const WORDS_PER_REQUEST = 500;

export const isAscii = text => /^\p{ASCII}*$/u.test(text);

// A typed name as the API takes it. Text without such a form stays as it is, so that the call which gets it reports why.
export const aLabels = async name => (isAscii(name) ? name : (await readForm('a-labels', { name })).name);

// The promise of the Unicode form of each word that the page has shown.
const forms = new Map();

// The words of one drawing of the page share a request.
let batch;

function unicodeOf(word) {
  if (!forms.has(word)) {
    if (!batch || batch.names.length === WORDS_PER_REQUEST) {
      const names = [];
      const result = Promise.resolve().then(() => {
        batch = undefined;
        return readForm('unicode', { names });
      });
      batch = { names, result };
    }
    batch.names.push(word);
    // The A-label is on the page anyway, so a failure only makes the next drawing ask again.
    const forget = () => {
      forms.delete(word);
    };
    forms.set(
      word,
      batch.result.then(({ unicode }) => unicode[word], forget),
    );
  }
  return forms.get(word);
}

class UnicodeForm extends Component {
  componentDidMount() {
    unicodeOf(this.props.word).then(text => this.setState({ text }));
  }

  // The element bdi keeps a right-to-left name from reordering the text around it.
  render(_, { text }) {
    return text && h('span', { class: 'unicode' }, ' ', h('bdi', {}, text));
  }
}

// The Unicode forms of the names in `text`, to stand behind it. They never replace the A-labels, because different names can look alike.
// Quoted text is a user's own, and has no names.
export const unicodeForms = text =>
  [...new Set(text.split('"')[0].split(' '))].filter(word => /(^|\.)xn--/i.test(word)).map(word => h(UnicodeForm, { key: word, word }));

export const readable = text => [text, unicodeForms(text)];
