// The rules for the scripts of our pages. .ci/lint installs ESLint and runs it with them.
const markup = ['innerHTML', 'outerHTML', 'insertAdjacentHTML'];

module.exports = [
  require('@eslint/js').configs.recommended,
  {
    rules: {
      'no-undef': 'off', // tsc knows the browser's globals.
      'no-restricted-properties': ['error', ...markup.map(property => ({property, message: "Users' text must stay text."}))],
      'no-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      eqeqeq: ['error', 'smart'],
      'max-lines': ['error', 300],
      'max-lines-per-function': ['error', 70],
    },
  },
];
