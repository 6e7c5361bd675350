/** The ids of two kinds of search entry begin with these. */
export const QUESTION = "question/";
export const PAPER_NAME = "paper/";
