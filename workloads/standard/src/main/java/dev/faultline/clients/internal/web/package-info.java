/** What the HTTP client needs to read replies: web pages, cookies, compressed bodies, and the ways in which that fails. It is not API. */
@NullMarked
package dev.faultline.clients.internal.web;

import org.jspecify.annotations.NullMarked;
