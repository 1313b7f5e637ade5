/** The methods of HTTP that applications serve (RFC 9110, 9; RFC 5789), as a part of a regular expression. */
export const METHOD = '(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)';
